package io.systole.cib.options;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.Immutable;
import io.systole.cib.values.Values;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The definition of an option.
 *
 * @param word the current name
 * @param olderNames the former names, the newest first
 * @param standard the default for a missing or invalid value; empty if there is no default
 * @param standardInWords a description of the default where {@link #standard} does not always
 *     apply; otherwise empty
 * @param choices the values of a {@link OptionType#CHOICE}, in display order; for other types, the
 *     special values that are also allowed
 * @param least the minimum of a number; empty if there is no minimum
 * @param since the version of Pacemaker that introduced the option, under any of its names
 * @param outworn whether Pacemaker advises against the option
 * @param obeyed whether Systole implements the option; if not, it is accepted but has no effect
 * @param meaning a description in a sentence or two
 */
@Immutable
public record OptionDefinition(
    String word,
    OptionType type,
    ImmutableList<String> olderNames,
    String standard,
    String standardInWords,
    ImmutableList<String> choices,
    OptionalLong least,
    String since,
    boolean outworn,
    boolean obeyed,
    String meaning) {

  /** Whether {@code text} is a valid value. Letter case does not count in a choice. */
  public boolean accepts(String text) {
    if (type == OptionType.CHOICE || choices.contains(text)) {
      return choices.contains(Ascii.toLowerCase(text.strip()));
    }
    return type.reads(text)
        && (least.isEmpty()
            || Values.strictWholePart(text).filter(n -> n >= least.getAsLong()).isPresent());
  }

  /** Describes the allowed values. */
  public String allowed() {
    if (type == OptionType.CHOICE) {
      return "one of " + String.join(", ", choices);
    }
    if (type == OptionType.SCORE && least.isPresent()) {
      return "a whole number from " + least.getAsLong() + " on, or INFINITY";
    }
    String more = choices.isEmpty() ? "" : ", or " + String.join(", ", choices);
    return least.isEmpty()
        ? type.words() + more
        : type.words() + " from " + least.getAsLong() + " on" + more;
  }

  /** The default as users see it: its value, an explanation in words, or "none". */
  public String standardForPeople() {
    if (!standardInWords.isEmpty()) {
      return standardInWords;
    }
    return standard.isEmpty() ? "none" : standard;
  }

  /** The unit of a value that is written without a unit; empty if the type has no unit. */
  public Optional<String> unit() {
    return switch (type) {
      case TIME -> Optional.of("s");
      case SHARE -> Optional.of("%");
      case FLAG, NUMBER, SCORE, CHOICE, DATE, ZONE, TEXT -> Optional.empty();
    };
  }
}
