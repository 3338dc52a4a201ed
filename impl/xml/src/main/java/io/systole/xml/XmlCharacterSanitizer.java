package io.systole.xml;

/** Replaces the characters that XML forbids even in escaped form. */
final class XmlCharacterSanitizer {

  private static final char REPLACEMENT = '\uFFFD';

  private XmlCharacterSanitizer() {}

  /**
   * Replaces each character that XML forbids by U+FFFD. Elements do this when they are built, so
   * that writing an element and parsing it again gives the same digest.
   */
  static String cleaned(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if ((c < ' ' || c >= Character.MIN_SURROGATE) && !isPlain(c)) {
        return cleanedFrom(i, value);
      }
    }
    return value;
  }

  private static String cleanedFrom(int start, String value) {
    StringBuilder out = new StringBuilder(value.length()).append(value, 0, start);
    int i = start;
    while (i < value.length()) {
      char c = value.charAt(i);
      boolean pair = i + 1 < value.length() && Character.isSurrogatePair(c, value.charAt(i + 1));
      if (pair) {
        out.append(c).append(value.charAt(i + 1));
      } else {
        out.append(isPlain(c) ? c : REPLACEMENT);
      }
      i += pair ? 2 : 1;
    }
    return out.toString();
  }

  private static boolean isPlain(char c) {
    return c >= 0x20
        ? !Character.isSurrogate(c) && c < 0xFFFE
        : c == '\t' || c == '\n' || c == '\r';
  }
}
