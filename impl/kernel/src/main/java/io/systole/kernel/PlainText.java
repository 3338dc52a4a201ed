package io.systole.kernel;

import java.util.Locale;

/**
 * Escapes untrusted text (from users, agents or other machines) for a log or terminal: control
 * characters become escapes such as {@code \n} or {@code \u001b}. All other characters stay,
 * including the letters and marks of every language.
 */
public final class PlainText {

  private PlainText() {}

  /** Escapes all control characters, so that the text is one line. */
  public static String line(String text) {
    return escaped(text, false);
  }

  /** Escapes control characters, but keeps line feeds and tabs, for multi-line output. */
  public static String lines(String text) {
    return escaped(text, true);
  }

  private static String escaped(String text, boolean layout) {
    int i = 0;
    while (i < text.length() && isPlain(text, i, layout)) {
      i++;
    }
    if (i == text.length()) {
      return text;
    }
    StringBuilder out = new StringBuilder(text.length() + 16).append(text, 0, i);
    for (; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isPlain(text, i, layout)) {
        out.append(c);
      } else {
        out.append(escape(c));
      }
    }
    return out.toString();
  }

  private static boolean isPlain(String text, int at, boolean layout) {
    char c = text.charAt(at);
    if (c < 0x7F) {
      return c >= ' ' || (layout && (c == '\n' || c == '\t'));
    }
    return c > 0x9F && !isLineOrDirection(c) && !isHalfPair(text, at);
  }

  /** Whether a character separates lines or paragraphs, or changes the text direction. */
  private static boolean isLineOrDirection(char c) {
    return (c >= 0x2028 && c <= 0x202E)
        || (c >= 0x2066 && c <= 0x2069)
        || c == 0x200E
        || c == 0x200F
        || c == 0x061C;
  }

  private static boolean isHalfPair(String text, int at) {
    char c = text.charAt(at);
    if (Character.isHighSurrogate(c)) {
      return at + 1 == text.length() || !Character.isLowSurrogate(text.charAt(at + 1));
    }
    return Character.isLowSurrogate(c)
        && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
  }

  private static String escape(char c) {
    return switch (c) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> String.format(Locale.ROOT, "\\u%04x", (int) c);
    };
  }
}
