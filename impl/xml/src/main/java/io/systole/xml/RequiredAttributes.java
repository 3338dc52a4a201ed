package io.systole.xml;

/**
 * Reads the required attributes and children of a message. A missing or invalid one causes an
 * {@link IllegalArgumentException}, which the message's codec turns into a refusal.
 */
public final class RequiredAttributes {

  private RequiredAttributes() {}

  public static String text(Element element, String attribute) {
    return element
        .attribute(attribute)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "<" + element.name() + "> lacks the attribute " + attribute));
  }

  /** Reads an attribute that must be a whole number. */
  public static long number(Element element, String attribute) {
    String value = text(element, attribute);
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "<" + element.name() + " " + attribute + "=\"" + value + "\"> is no whole number", e);
    }
  }

  /** Reads an attribute that must be "true" or "false". */
  public static boolean flag(Element element, String attribute) {
    String value = text(element, attribute);
    return switch (value) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException(
              "<" + element.name() + " " + attribute + "=\"" + value + "\"> is not true or false");
    };
  }

  public static Element onlyChild(Element element) {
    if (element.children().size() != 1) {
      throw new IllegalArgumentException(
          "<" + element.name() + "> has one child, not " + element.children().size());
    }
    return element.children().getFirst();
  }
}
