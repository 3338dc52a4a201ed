package io.systole.cib.options;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.values.Values;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The configured values of options. A missing or invalid value reads as the option's default.
 *
 * @param given the names and values as they are written in the CIB
 */
public record OptionValues(ImmutableMap<String, String> given) {

  public static final OptionValues NONE = new OptionValues(ImmutableMap.of());

  public static OptionValues of(Map<String, String> given) {
    return given.isEmpty() ? NONE : new OptionValues(ImmutableMap.copyOf(given));
  }

  /**
   * Returns the configured text, valid or not. The current name takes precedence over older names.
   */
  public Optional<String> written(CibOption option) {
    String present = given.get(option.word());
    if (present != null) {
      return Optional.of(present);
    }
    for (String older : option.facts().olderNames()) {
      String value = given.get(older);
      if (value != null) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /** Returns the configured text if it is valid. */
  public Optional<String> usable(CibOption option) {
    return written(option).filter(option.facts()::accepts);
  }

  /** The value, else the default; empty if there is neither. */
  public String text(CibOption option) {
    return usable(option).orElse(option.facts().standard());
  }

  /** The value of an option that has a fixed list of values, in lower case. */
  public String choice(CibOption option) {
    return Ascii.toLowerCase(text(option).strip());
  }

  public boolean flag(CibOption option) {
    return read(option, Values::strictFlag);
  }

  /** The value as a number; a fraction is cut to its whole part. */
  public long number(CibOption option) {
    return read(option, Values::strictWholePart);
  }

  /** The value as a number, clamped to the range of an int. */
  public int integer(CibOption option) {
    return Math.clamp(number(option), Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  public Duration duration(CibOption option) {
    return read(option, Values::strictDuration);
  }

  private <T> T read(CibOption option, Function<String, Optional<T>> reader) {
    return reader
        .apply(text(option))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the option " + option.word() + " is not of the type that it is read as"));
  }
}
