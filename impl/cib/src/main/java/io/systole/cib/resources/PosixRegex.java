package io.systole.cib.resources;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Translates POSIX extended regular expressions, which Pacemaker uses for names of nodes and
 * resources, into Java patterns. The syntaxes differ inside brackets: POSIX takes a backslash, an
 * opening bracket and {@code &&} literally, and writes classes as {@code [:digit:]}.
 *
 * <p>Some patterns, such as {@code (a+)+b}, cause catastrophic backtracking. So the number of
 * character reads per search is limited, and a search that exceeds the limit finds nothing.
 */
public final class PosixRegex {

  public static final int MAX_LENGTH = 1024;

  /** The maximum nesting depth of parentheses in a pattern. */
  public static final int MAX_DEPTH = 32;

  /** A search stops after reading this many characters, which takes hundredths of a second. */
  private static final int MAX_READS = 2_000_000;

  private final Pattern pattern;

  private PosixRegex(Pattern pattern) {
    this.pattern = pattern;
  }

  /** The first match in a text. */
  public Optional<MatchResult> find(String text) {
    Matcher matcher = pattern.matcher(new CountedText(text));
    try {
      return matcher.find() ? Optional.of(matcher.toMatchResult()) : Optional.empty();
    } catch (TooManyReads e) {
      return Optional.empty();
    }
  }

  private static final class CountedText implements CharSequence {

    private final String text;
    private int reads;

    CountedText(String text) {
      this.text = text;
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      if (++reads > MAX_READS) {
        throw new TooManyReads();
      }
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /** Aborts a search. It is unchecked because it must pass through the regex library. */
  private static final class TooManyReads extends RuntimeException {

    private static final long serialVersionUID = 1L;

    TooManyReads() {
      super("the pattern looks at the text too often", null, false, false);
    }
  }

  private static boolean isTooLarge(String text) {
    int open = 0;
    int depth = 0;
    for (int i = 0; i < text.length(); i++) {
      open += text.charAt(i) == '(' ? 1 : text.charAt(i) == ')' ? -1 : 0;
      depth = Math.max(depth, open);
    }
    return text.length() > MAX_LENGTH || depth > MAX_DEPTH;
  }

  /** Compiles a pattern; empty if the text is invalid or too large, and so matches nothing. */
  public static Optional<PosixRegex> compile(String text) {
    if (isTooLarge(text)) {
      return Optional.empty();
    }
    StringBuilder java = new StringBuilder();
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      int end = c == '[' ? endOfBracket(text, at) : -1;
      if (end > 0) {
        bracket(text, at, end, java);
        at = end;
      } else {
        java.append(c);
        if (c == '\\' && at + 1 < text.length()) {
          at++;
          java.append(text.charAt(at));
        }
      }
      at++;
    }
    try {
      return Optional.of(new PosixRegex(Pattern.compile(java.toString())));
    } catch (PatternSyntaxException e) {
      // As in Pacemaker, an invalid pattern matches nothing.
      return Optional.empty();
    }
  }

  /** The index of the closing bracket, or -1. In {@code []a]} the first ] is a literal. */
  private static int endOfBracket(String text, int start) {
    int at = start + 1;
    if (at < text.length() && text.charAt(at) == '^') {
      at++;
    }
    if (at < text.length() && text.charAt(at) == ']') {
      at++;
    }
    while (at < text.length() && text.charAt(at) != ']') {
      int end = endOfClass(text, at);
      at = end > 0 ? end : at + 1;
    }
    return at < text.length() ? at : -1;
  }

  private static int endOfClass(String text, int at) {
    if (!text.startsWith("[:", at)) {
      return -1;
    }
    int end = text.indexOf(":]", at + 2);
    return end < 0 ? -1 : end + 2;
  }

  private static void bracket(String text, int start, int end, StringBuilder java) {
    java.append('[');
    int at = start + 1;
    if (text.charAt(at) == '^') {
      java.append('^');
      at++;
    }
    while (at < end) {
      int classEnd = endOfClass(text, at);
      if (classEnd > 0) {
        java.append(javaClass(text.substring(at + 2, classEnd - 2)));
        at = classEnd;
      } else {
        char c = text.charAt(at);
        if ("\\[]&^".indexOf(c) >= 0) {
          java.append('\\');
        }
        java.append(c);
        at++;
      }
    }
    java.append(']');
  }

  private static String javaClass(String name) {
    return switch (name) {
      case "alpha" -> "\\p{Alpha}";
      case "digit" -> "\\p{Digit}";
      case "alnum" -> "\\p{Alnum}";
      case "upper" -> "\\p{Upper}";
      case "lower" -> "\\p{Lower}";
      case "punct" -> "\\p{Punct}";
      case "graph" -> "\\p{Graph}";
      case "print" -> "\\p{Print}";
      case "blank" -> "\\p{Blank}";
      case "cntrl" -> "\\p{Cntrl}";
      case "xdigit" -> "\\p{XDigit}";
      case "space" -> "\\s";
      // Pass an unknown class name through, so that Java rejects the pattern.
      default -> "\\p{" + name + "}";
    };
  }
}
