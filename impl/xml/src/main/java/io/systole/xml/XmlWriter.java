package io.systole.xml;

import java.io.IOException;
import java.io.Writer;
import org.jspecify.annotations.Nullable;

/** Writes elements. */
final class XmlWriter {

  /** A tree with at most this many elements is written in one piece. */
  private static final int PIECE_ELEMENTS = 200;

  private XmlWriter() {}

  /** Writes the element as one line of XML. Large elements go out in pieces, to save memory. */
  static void inPieces(Element element, Writer out) throws IOException {
    StringBuilder piece = new StringBuilder();
    if (element.size() <= PIECE_ELEMENTS) {
      compact(element, piece);
    } else {
      open(element, piece);
      escape(element.text(), false, piece.append('>'));
      out.append(piece);
      for (Element child : element.children()) {
        inPieces(child, out);
      }
      piece.setLength(0);
      close(element, piece);
    }
    out.append(piece);
  }

  static void compact(Element element, StringBuilder out) {
    if (element.is(Xml.COMMENT)) {
      out.append("<!--").append(element.text().replaceAll("-(?=-|$)", "- ")).append("-->");
      return;
    }
    open(element, out);
    if (isEmpty(element)) {
      out.append("/>");
      return;
    }
    out.append('>');
    escape(element.text(), false, out);
    for (Element child : element.children()) {
      compact(child, out);
    }
    close(element, out);
  }

  static void indented(Element element, int depth, boolean sections, StringBuilder out) {
    out.repeat(' ', 2 * depth);
    if (element.is(Xml.COMMENT)) {
      compact(element, out);
      out.append('\n');
      return;
    }
    open(element, out);
    if (isEmpty(element)) {
      out.append("/>\n");
      return;
    }
    out.append('>');
    if (element.text().isEmpty()) {
      out.append('\n');
      for (Element child : element.children()) {
        indented(child, depth + 1, sections, out);
      }
      out.repeat(' ', 2 * depth);
    } else if (sections && isQuotableDocument(element)) {
      out.append("<![CDATA[").append(element.text()).append("]]>");
    } else {
      // No indentation here, because it would become part of the text.
      escape(element.text(), false, out);
      element.children().forEach(child -> compact(child, out));
    }
    close(element, out);
    out.append('\n');
  }

  /** Whether the text starts with a tag, and a CDATA section can hold the text unchanged. */
  private static boolean isQuotableDocument(Element element) {
    String text = element.text();
    return element.children().isEmpty()
        && text.startsWith("<")
        && !text.contains("]]>")
        && text.indexOf('\r') < 0;
  }

  private static boolean isEmpty(Element element) {
    return element.children().isEmpty() && element.text().isEmpty();
  }

  private static void open(Element element, StringBuilder out) {
    out.append('<').append(element.name());
    for (int i = 0; i < element.attributeCount(); i++) {
      out.append(' ').append(element.attributeName(i)).append("=\"");
      escape(element.attributeValue(i), true, out);
      out.append('"');
    }
  }

  private static void close(Element element, StringBuilder out) {
    out.append("</").append(element.name()).append('>');
  }

  private static void escape(String value, boolean attribute, StringBuilder out) {
    int done = 0;
    for (int i = 0; i < value.length(); i++) {
      String escaped = escaped(value.charAt(i), attribute);
      if (escaped != null) {
        out.append(value, done, i).append(escaped);
        done = i + 1;
      }
    }
    if (done == 0) {
      out.append(value);
    } else {
      out.append(value, done, value.length());
    }
  }

  /** The escape sequence for a character, or null if the character needs none. */
  private static @Nullable String escaped(char c, boolean attribute) {
    if (c > '>') {
      return null;
    }
    return switch (c) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> attribute ? "&quot;" : null;
      // Escape these, or a parser would turn them into spaces in an attribute, and \r into \n in
      // text.
      case '\n' -> attribute ? "&#10;" : null;
      case '\t' -> attribute ? "&#9;" : null;
      case '\r' -> "&#13;";
      default -> null;
    };
  }
}
