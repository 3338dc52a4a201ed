package io.systole.console.actions;

import io.systole.admin.change.Action;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.cib.SecretRule;
import java.util.List;
import java.util.stream.Stream;

/**
 * An action with its values.
 *
 * @param words of the equal command line, without secrets
 * @param previewed its effect on the CIB
 * @param applied the action itself
 */
record Order(List<String> words, Action<?> previewed, Action<?> applied) {

  static Order of(Action<?> action, String... words) {
    return new Order(Stream.of(words).filter(word -> !word.isEmpty()).toList(), action, action);
  }

  static Order of(ConfigurationEdit edit) {
    return of(edit, edit);
  }

  static Order of(ConfigurationEdit edit, Action<?> action) {
    return new Order(edit.words().stream().map(SecretRule.STANDARD::word).toList(), action, action);
  }
}
