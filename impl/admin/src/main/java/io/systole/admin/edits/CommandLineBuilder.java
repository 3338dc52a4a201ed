package io.systole.admin.edits;

import io.systole.admin.cib.NameValueArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the arguments of a command line. */
final class CommandLineBuilder {

  private final List<String> words = new ArrayList<>();

  CommandLineBuilder(String... first) {
    words.addAll(List.of(first));
  }

  CommandLineBuilder add(List<String> more) {
    words.addAll(more);
    return this;
  }

  CommandLineBuilder flag(String option, boolean present) {
    return present ? add(List.of(option)) : this;
  }

  /** Adds an option. A value such as -5 is joined by "=", so it is not read as an option. */
  CommandLineBuilder value(String option, Optional<String> value) {
    return add(
        value
            .map(
                text -> text.startsWith("-") ? List.of(option + "=" + text) : List.of(option, text))
            .orElse(List.of()));
  }

  CommandLineBuilder values(String option, List<?> values) {
    values.forEach(value -> value(option, Optional.of(value.toString())));
    return this;
  }

  CommandLineBuilder pairs(String option, Map<String, String> pairs) {
    return add(NameValueArguments.words(option, pairs));
  }

  List<String> list() {
    return List.copyOf(words);
  }
}
