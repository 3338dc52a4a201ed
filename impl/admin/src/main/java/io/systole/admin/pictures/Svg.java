package io.systole.admin.pictures;

import io.systole.kernel.PlainText;
import io.systole.xml.Element;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Builds the SVG shapes of all pictures. The shapes use presentation attributes and classes, but no
 * styles, scripts or ids. So a page can embed several pictures, even under a strict content
 * security policy.
 */
final class Svg {

  static final int MARGIN = 24;

  /** The height of the title and the line below it. */
  static final int HEADER = 76;

  static final String BORDER = "#c9ced6";

  /** Longer texts are cut. The whole text is then the tooltip. */
  private static final int MAX_CHARACTERS = 72;

  private static final int MAX_HEADING_CHARACTERS = 140;

  private Svg() {}

  enum Font {
    TITLE(17, true, "#1c2128"),
    NAME(13, true, "#1c2128"),
    PLAIN(13, false, "#1c2128"),
    SMALL(11, false, "#57606a"),
    SUBTITLE(12, false, "#57606a");

    private final int size;
    private final boolean bold;
    private final String colour;

    Font(int size, boolean bold, String colour) {
      this.size = size;
      this.bold = bold;
      this.colour = colour;
    }

    /** Estimates the width of a text generously, because the viewer may choose a wide font. */
    double width(String text) {
      return shown(text).codePoints().mapToDouble(Svg::ems).sum() * size * (bold ? 1.12 : 1);
    }

    /** An SVG text element whose baseline begins at (x, y). */
    Element at(double x, double y, String text) {
      Element.Builder element =
          Element.builder("text")
              .attribute("class", "text-" + name().toLowerCase(Locale.ROOT))
              .attributes("x", number(x), "y", number(y), "fill", colour)
              .attribute("font-size", size)
              .attribute("font-weight", Optional.of("600").filter(_ -> bold))
              .text(shown(text));
      return shown(text).equals(text)
          ? element.build()
          : Element.of("g").plus(tooltip(text)).plus(element.build());
    }

    private String shown(String text) {
      int most = this == TITLE || this == SUBTITLE ? MAX_HEADING_CHARACTERS : MAX_CHARACTERS;
      String line = PlainText.line(text);
      return line.codePointCount(0, line.length()) <= most
          ? line
          : line.substring(0, line.offsetByCodePoints(0, most - 1)) + "\u2026";
    }
  }

  /** The size of a picture below its header, without margins. */
  record Size(double width, double height) {}

  /** A whole picture. The origin of the parts is below the header. */
  static Element picture(String title, String subtitle, Size size, List<Element> parts) {
    double heading = Math.max(Font.TITLE.width(title), Font.SUBTITLE.width(subtitle));
    double width = Math.ceil(Math.max(size.width(), heading)) + 2 * MARGIN;
    double height = Math.ceil(size.height()) + HEADER + MARGIN;
    return Element.builder("svg")
        .attributes("xmlns", "http://www.w3.org/2000/svg", "class", "picture", "role", "img")
        .attributes("width", number(width), "height", number(height))
        .attribute("viewBox", "0 0 " + number(width) + " " + number(height))
        .attribute("font-family", "system-ui, sans-serif")
        .child(tooltip(title))
        .child(rect(0, 0, width, height).attributes("class", "paper", "fill", "#ffffff").build())
        .child(Font.TITLE.at(MARGIN, 36, title))
        .child(Font.SUBTITLE.at(MARGIN, 56, subtitle))
        .child(moved(MARGIN, HEADER, parts))
        .build();
  }

  static Element moved(double x, double y, List<Element> parts) {
    return Element.of("g", "transform", "translate(" + number(x) + " " + number(y) + ")")
        .withChildren(parts);
  }

  static Element.Builder rect(double x, double y, double width, double height) {
    return Element.builder("rect")
        .attributes("x", number(x), "y", number(y))
        .attributes("width", number(width), "height", number(height));
  }

  static Element rule(double x1, double y1, double x2, double y2) {
    return Element.builder("line")
        .attributes("class", "rule", "stroke", "#e1e4e8")
        .attributes("x1", number(x1), "y1", number(y1), "x2", number(x2), "y2", number(y2))
        .build();
  }

  static Element tooltip(String text) {
    return Element.builder("title").text(PlainText.line(text)).build();
  }

  static String number(double value) {
    long tenths = Math.round(value * 10);
    return tenths % 10 == 0 ? Long.toString(tenths / 10) : Double.toString(tenths / 10.0);
  }

  private static double ems(int character) {
    if (" .,:;'!|()iljtfrI-".indexOf(character) >= 0) {
      return 0.37;
    }
    if ("mwMW@%".indexOf(character) >= 0 || character >= 0x2000) {
      return 1;
    }
    return Character.isUpperCase(character) ? 0.72 : 0.63;
  }
}
