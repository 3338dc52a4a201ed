package io.systole.cib.schema;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.xml.sax.ContentHandler;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;

/** Converts a tree into SAX events for a validator, and tracks the current element. */
final class SaxEventEmitter implements Locator {

  private static final String NAMESPACE_DECLARATION = "xmlns";

  /**
   * The validator receives at most this many digits of a number, because parsing takes quadratic
   * time. The shortened number is valid exactly if the whole number is.
   */
  private static final int MAX_DIGITS = 1000;

  private final int depth;
  private final List<Element> open = new ArrayList<>();

  /** The emitter omits the content of the elements at level {@code depth}; the root is level 1. */
  SaxEventEmitter(int depth) {
    this.depth = depth;
  }

  void send(Element document, ContentHandler handler) throws SAXException {
    handler.setDocumentLocator(this);
    handler.startDocument();
    element(document, "", handler);
    handler.endDocument();
  }

  ImmutableList<Element> path() {
    return ImmutableList.copyOf(open);
  }

  private void element(Element element, String around, ContentHandler handler) throws SAXException {
    String namespace = element.attribute(NAMESPACE_DECLARATION, around);
    open.add(element);
    handler.startElement(namespace, element.name(), element.name(), attributes(element));
    if (open.size() < depth) {
      content(element, namespace, handler);
    }
    handler.endElement(namespace, element.name(), element.name());
    open.removeLast();
  }

  private void content(Element element, String namespace, ContentHandler handler)
      throws SAXException {
    if (!element.text().isEmpty()) {
      char[] text = element.text().toCharArray();
      handler.characters(text, 0, text.length);
    }
    for (Element child : element.children()) {
      element(child, namespace, handler);
    }
  }

  private static AttributesImpl attributes(Element element) {
    AttributesImpl attributes = new AttributesImpl();
    for (Map.Entry<String, String> entry : element.attributes().entrySet()) {
      String name = entry.getKey();
      // Namespace declarations are not attributes.
      if (!name.equals(NAMESPACE_DECLARATION) && !name.startsWith(NAMESPACE_DECLARATION + ":")) {
        attributes.addAttribute("", name, name, "CDATA", told(entry.getValue()));
      }
    }
    return attributes;
  }

  private static String told(String value) {
    if (value.length() <= MAX_DIGITS) {
      return value;
    }
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if ((c < '0' || c > '9') && (i > 0 || (c != '-' && c != '+'))) {
        return value;
      }
    }
    return value.substring(0, MAX_DIGITS);
  }

  @Override
  public String getPublicId() {
    return "";
  }

  @Override
  public String getSystemId() {
    return "";
  }

  @Override
  public int getLineNumber() {
    return open.isEmpty() ? 0 : open.getLast().line();
  }

  @Override
  public int getColumnNumber() {
    return open.isEmpty() ? 0 : open.getLast().column();
  }
}
