package io.systole.xml;

/** Checks whether a text is a valid attribute name. */
public final class XmlNames {

  private XmlNames() {}

  /**
   * Whether a parser accepts {@code text} as an attribute's name. Parameters of agents can have
   * invalid names, for example {@code 9lives}; those must be written in another form.
   */
  public static boolean isAttributeName(String text) {
    if (text.isEmpty() || !isStart(text.charAt(0))) {
      return false;
    }
    for (int i = 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!isStart(c) && c != '-' && c != '.' && (c < '0' || c > '9')) {
        return false;
      }
    }
    return true;
  }

  /** Whether a name may begin with {@code c}. Only ASCII is allowed, to suit every XML parser. */
  private static boolean isStart(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
  }
}
