package io.systole.cib.options;

import io.systole.cib.rules.Dates;
import io.systole.cib.values.TimeZones;
import io.systole.cib.values.Values;
import java.util.regex.Pattern;

/** The types of option values, and the texts that each type accepts. */
public enum OptionType {
  FLAG("boolean", "true or false"),
  NUMBER("integer", "a whole number"),
  SCORE("score", "a whole number, INFINITY or -INFINITY"),
  TIME("time", "a number with ms, s, min or h (without one: seconds), or an ISO 8601 duration"),
  SHARE("percentage", "a number with % behind it"),
  CHOICE("select", "one of its choices"),
  DATE("date", "a date as ISO 8601 writes it"),
  ZONE("string", "a time zone such as Europe/Berlin, or an offset such as +09:00"),
  TEXT("string", "any text");

  private static final Pattern SHARE_OF_100 =
      Pattern.compile("\\s*[0-9]{1,9}(\\.[0-9]{1,9})?%?\\s*");

  private final String fieldName;
  private final String words;

  OptionType(String fieldName, String words) {
    this.fieldName = fieldName;
    this.words = words;
  }

  /** The type's name in Pacemaker's tools. */
  public String fieldName() {
    return fieldName;
  }

  /** The allowed values in words, such as {@code true or false}. */
  public String words() {
    return words;
  }

  /** Whether {@code text} has the syntax of this type. Any text passes for {@code CHOICE}. */
  boolean reads(String text) {
    return switch (this) {
      case FLAG -> Values.strictFlag(text).isPresent();
      case NUMBER, SCORE -> Values.strictWholePart(text).isPresent();
      case TIME -> Values.strictDuration(text).isPresent();
      case SHARE -> SHARE_OF_100.matcher(text).matches();
      case DATE -> Dates.parse(text).isPresent();
      case ZONE -> TimeZones.read(text).isPresent();
      case CHOICE, TEXT -> true;
    };
  }
}
