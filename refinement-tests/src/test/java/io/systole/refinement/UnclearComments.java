package io.systole.refinement;

import com.google.common.collect.ImmutableList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the comments that break the language rules of {@code docs/develop/style.md}: they begin
 * with "What" or "Who", or use a form of say, tell or hear.
 */
final class UnclearComments {

  /** Literals come first, so that a comment marker inside one is skipped. Group 1 is a comment. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\""
              + "|\"(?:[^\"\\\\]++|\\\\.)*+\""
              + "|'(?:[^'\\\\]|\\\\.)++'"
              + "|(/\\*.*?\\*/|//[^\\n]*+(?:\\n *+//[^\\n]*+)*+)",
          Pattern.DOTALL);

  /** Names of parameters and quoted code are identifiers, not prose. */
  private static final Pattern IDENTIFIER = Pattern.compile("@param \\w+|\\{@\\w+\\s[^}]*}");

  private static final Pattern UNCLEAR =
      Pattern.compile(
          "\\A[/*\\s]*(?:What|Who)\\b"
              + "|(?i)\\b(?:says?|said|saying|tells?|told|telling|hears?|heard|hearing)\\b");

  private UnclearComments() {}

  /** Returns the line on which each unclear comment begins. Adjacent line comments are one. */
  static ImmutableList<Long> lines(String source) {
    ImmutableList.Builder<Long> lines = ImmutableList.builder();
    Matcher token = TOKEN.matcher(source);
    while (token.find()) {
      String comment = token.group(1);
      if (comment != null && UNCLEAR.matcher(IDENTIFIER.matcher(comment).replaceAll("_")).find()) {
        lines.add(source.chars().limit(token.start()).filter(c -> c == '\n').count() + 1);
      }
    }
    return lines.build();
  }
}
