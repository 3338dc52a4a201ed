package io.systole.admin.edits;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the characters that web pages and word processors put in the place of plain ones. */
public final class UnicodeLookalikes {

  private static final String INVISIBLE = "[\\p{Z}\\p{Cf}&&[^ ]]";
  private static final String QUOTE =
      "[\\p{Pi}\\p{Pf}\\u201a\\u201e\\u2032\\u2033\\u00b4\\uff02\\uff07]";
  private static final String DASH = "[\\p{Pd}\\u2212&&[^-]]";
  private static final Pattern ANY = Pattern.compile(INVISIBLE + "|" + QUOTE + "|" + DASH);

  /**
   * Finds lookalikes in a value. Typographic quotes and dashes are allowed inside a sentence, but
   * not in a name, a path or an option.
   */
  private static final Pattern IN_VALUE =
      Pattern.compile(
          INVISIBLE
              + "|^"
              + QUOTE
              + "|(?<=^| )"
              + DASH
              + "(?=\\S)|"
              + DASH
              + "(?<=^\\S{1,999})(?=\\S*$)");

  private UnicodeLookalikes() {}

  /** Describes the first lookalike in a text, such as "a no-break space (U+00A0)". */
  public static Optional<String> in(String text) {
    return first(ANY.matcher(text));
  }

  /** Refuses settings that contain lookalikes. The error message leaves out the setting's value. */
  static void refuse(Map<String, String> settings) throws AdminException {
    for (Map.Entry<String, String> pair : settings.entrySet()) {
      Optional<String> mistake = mistake(pair.getKey(), pair.getValue());
      if (mistake.isPresent()) {
        throw new AdminException(
            Kind.INVALID_PARAMETER,
            mistake.get(),
            "Type it again, with plain spaces, quotes and dashes. --force accepts it.");
      }
    }
  }

  static List<String> notes(List<String> words) {
    return words.stream()
        .map(word -> word.split("=", 2))
        .filter(parts -> parts.length == 2 && parts[0].matches("[^ <]+"))
        .flatMap(parts -> mistake(parts[0], parts[1]).stream())
        .toList();
  }

  private static Optional<String> mistake(String name, String value) {
    return in(name)
        .or(() -> first(IN_VALUE.matcher(value)))
        .map(found -> "the setting '" + name + "' has " + found);
  }

  private static Optional<String> first(Matcher matcher) {
    if (!matcher.find()) {
      return Optional.empty();
    }
    int code = matcher.group().codePointAt(0);
    String name = Ascii.toLowerCase(Character.getName(code));
    return Optional.of(
        String.format(
            Locale.ROOT, "%s %s (U+%04X)", name.matches("[aeiou].*") ? "an" : "a", name, code));
  }
}
