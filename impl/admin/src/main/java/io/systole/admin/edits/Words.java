package io.systole.admin.edits;

import io.systole.admin.cib.Pairs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the arguments of a command line. */
final class Words {

  private final List<String> words = new ArrayList<>();

  Words(String... first) {
    words.addAll(List.of(first));
  }

  Words add(List<String> more) {
    words.addAll(more);
    return this;
  }

  Words flag(String option, boolean present) {
    return present ? add(List.of(option)) : this;
  }

  /** Adds an option. A value with a leading minus is joined by "=", or it would be an option. */
  Words value(String option, Optional<String> value) {
    return add(
        value
            .map(
                text -> text.startsWith("-") ? List.of(option + "=" + text) : List.of(option, text))
            .orElse(List.of()));
  }

  Words values(String option, List<?> values) {
    values.forEach(value -> value(option, Optional.of(value.toString())));
    return this;
  }

  Words pairs(String option, Map<String, String> pairs) {
    return add(Pairs.words(option, pairs));
  }

  List<String> list() {
    return List.copyOf(words);
  }
}
