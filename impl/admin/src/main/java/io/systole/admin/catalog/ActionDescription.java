package io.systole.admin.catalog;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An action with its fields. Its command, its form, its equal command line and its part of OpenAPI
 * follow from this.
 *
 * @param name in the console and the API
 * @param command the words that name its command
 */
public record ActionDescription<A extends Action<?>>(
    String name, String command, String summary, List<ActionField> fields, Maker<A> maker) {

  /** Makes the action from its values. */
  @FunctionalInterface
  public interface Maker<A> {
    A make(ActionValues values) throws AdminException;
  }

  public List<ActionField> arguments() {
    return fields.stream().filter(ActionField::isArgument).toList();
  }

  /** The arguments in the usage line, such as {@code RESOURCE [NODE]}. */
  public String synopsis() {
    return arguments().stream().map(ActionField::synopsis).collect(Collectors.joining(" "));
  }

  /** The words after {@code systole} that give the same values. They have the secrets. */
  public List<String> words(ActionValues values) {
    return Stream.concat(
            Splitter.on(' ').splitToStream(command),
            fields.stream()
                .flatMap(field ->
                    values.all(field).stream().flatMap(value -> field.words(value).stream())))
        .toList();
  }

  /** The same words for people. Each field marks its secrets while it still knows their names. */
  public List<String> shownWords(ActionValues values) throws AdminException {
    List<String> words = new ArrayList<>(Splitter.on(' ').splitToList(command));
    for (ActionField field : fields) {
      for (String value : values.all(field)) {
        words.addAll(field.words(field.shown(value)));
      }
    }
    return words;
  }
}
