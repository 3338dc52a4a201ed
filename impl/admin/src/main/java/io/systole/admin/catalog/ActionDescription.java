package io.systole.admin.catalog;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An action with its fields. The command, the web form, the equivalent command line and the OpenAPI
 * entry of the action are derived from this description.
 *
 * @param name the action's name in the console and the API
 * @param command the words that name the action's command
 */
public record ActionDescription<A extends Action<?>>(
    String name, String command, String summary, List<ActionField> fields, Maker<A> maker) {

  @FunctionalInterface
  public interface Maker<A> {
    A make(ActionArguments values) throws AdminException;
  }

  public List<ActionField> arguments() {
    return fields.stream().filter(ActionField::isArgument).toList();
  }

  /** The arguments in the usage line, such as {@code RESOURCE [NODE]}. */
  public String synopsis() {
    return arguments().stream().map(ActionField::synopsis).collect(Collectors.joining(" "));
  }

  /** The equivalent command line, after {@code systole}. Secrets are not masked. */
  public List<String> words(ActionArguments values) {
    return Stream.concat(
            Splitter.on(' ').splitToStream(command),
            fields.stream()
                .flatMap(field ->
                    values.all(field).stream().flatMap(value -> field.words(value).stream())))
        .toList();
  }

  /** The equivalent command line for display. Each field masks the secrets in its own values. */
  public List<String> shownWords(ActionArguments values) throws AdminException {
    List<String> words = new ArrayList<>(Splitter.on(' ').splitToList(command));
    for (ActionField field : fields) {
      for (String value : values.all(field)) {
        words.addAll(field.words(field.shown(value)));
      }
    }
    return words;
  }
}
