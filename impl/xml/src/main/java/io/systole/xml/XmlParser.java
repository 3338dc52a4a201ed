package io.systole.xml;

import com.google.common.collect.ImmutableList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.Location;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Parses one document. */
final class XmlParser {

  /** Deduplication of strings starts after this many elements. Most documents are smaller. */
  private static final int UNSHARED = 16;

  private final XMLStreamReader reader;
  private final XmlLimits limits;
  private final StringDeduplicator strings = new StringDeduplicator();
  private final Map<List<String>, AttributeNames> shared = new LinkedHashMap<>();
  private final Deque<Open> open = new ArrayDeque<>();
  private int elements;

  XmlParser(XMLStreamReader reader, XmlLimits limits) {
    this.reader = reader;
    this.limits = limits;
  }

  /** An element whose end tag has not been read yet. */
  private static final class Open {
    final String name;
    final AttributeNames names;
    final String[] values;
    final int line;
    final int column;
    @Nullable List<Element> children;
    @Nullable StringBuilder text;

    Open(String name, AttributeNames names, String[] values, Location at) {
      this.name = name;
      this.names = names;
      this.values = values;
      this.line = at.getLineNumber();
      this.column = at.getColumnNumber();
    }

    void add(Element child) {
      List<Element> known = children;
      if (known == null) {
        known = new ArrayList<>(4);
        children = known;
      }
      known.add(child);
    }

    void addText(XMLStreamReader reader) {
      StringBuilder known = text;
      if (known == null) {
        known = new StringBuilder();
        text = known;
      }
      known.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
    }

    Element closed() {
      ImmutableList<Element> all =
          children == null ? ImmutableList.of() : ImmutableList.copyOf(children);
      return new Element(name, names, values, all, textSoFar(), line, column);
    }

    private String textSoFar() {
      if (text == null) {
        return "";
      }
      for (int i = 0; i < text.length(); i++) {
        if (!Character.isWhitespace(text.charAt(i))) {
          return XmlCharacterSanitizer.cleaned(text.toString());
        }
      }
      return "";
    }
  }

  Element document(boolean comments) throws XMLStreamException, XmlException {

    while (true) {
      switch (next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          if (open.size() >= limits.maxDepth()) {
            throw here("elements lie more than " + limits.maxDepth() + " deep");
          }
          count();
          open.push(start());
        }
        case XMLStreamConstants.END_ELEMENT -> {
          Element ended = open.pop().closed();
          if (open.isEmpty()) {
            finish();
            return ended;
          }
          open.element().add(ended);
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> {
          if (!open.isEmpty()) {
            open.element().addText(reader);
          }
        }
        case XMLStreamConstants.COMMENT -> {
          if (comments && !open.isEmpty()) {
            count();
            open.element().add(Element.builder(Xml.COMMENT).text(reader.getText()).build());
          }
        }
        case XMLStreamConstants.DTD -> throw here("a document type is not accepted");
        case XMLStreamConstants.ENTITY_REFERENCE ->
            throw here("the entity '" + reader.getLocalName() + "' is not accepted");
        case XMLStreamConstants.END_DOCUMENT -> throw here("the document has no element");
        default -> {
          // Processing instructions and white space outside the root are ignored.
        }
      }
    }
  }

  private void count() throws XmlException {
    if (++elements > limits.maxElements()) {
      throw here("the document has more than " + limits.maxElements() + " elements");
    }
  }

  /** Reads the next event. The library reports some malformed input by unchecked exceptions. */
  private int next() throws XMLStreamException, XmlException {
    try {
      return reader.next();
    } catch (RuntimeException e) {
      throw here("the document is not well-formed: " + e.getMessage());
    }
  }

  private Open start() throws XmlException {
    int count = reader.getAttributeCount();
    if (count > limits.maxAttributes()) {
      throw here("an element has more than " + limits.maxAttributes() + " attributes");
    }
    String[] names = new String[count];
    String[] values = new String[count];
    for (int i = 0; i < count; i++) {
      names[i] = reader.getAttributeLocalName(i);
      values[i] = cleaned(reader.getAttributeValue(i));
    }
    return new Open(cleaned(reader.getLocalName()), names(names), values, reader.getLocation());
  }

  private String cleaned(String text) {
    return elements <= UNSHARED ? XmlCharacterSanitizer.cleaned(text) : strings.cleaned(text);
  }

  private AttributeNames names(String[] names) {
    if (elements <= UNSHARED || names.length == 0) {
      return AttributeNames.of(names);
    }
    return shared.computeIfAbsent(Arrays.asList(names), AttributeNames::shared);
  }

  /** Reads to the end, so that the content after the root is checked too. */
  private void finish() throws XMLStreamException, XmlException {
    while (reader.hasNext()) {
      next();
    }
  }

  private XmlException here(String reason) {
    var at = reader.getLocation();
    return new XmlException(at.getLineNumber(), at.getColumnNumber(), reason);
  }
}
