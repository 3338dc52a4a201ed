package io.systole.cib.edit;

import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.util.Map;

/**
 * Counts how many more elements and characters fit into a message or a CIB. An element counts each
 * time that it is added, also as a descendant of another element.
 */
public final class XmlSizeBudget {

  private long elements;
  private long characters;

  public XmlSizeBudget(XmlLimits most) {
    this.elements = most.maxElements();
    this.characters = most.maxBytes();
  }

  /** Charges an element and its descendants to the budget. Returns whether they fit. */
  public boolean take(Element element) {
    elements--;
    characters -= element.name().length() + element.text().length();
    for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
      characters -= attribute.getKey().length() + attribute.getValue().length();
    }
    for (Element child : element.children()) {
      if (elements < 0 || characters < 0 || !take(child)) {
        return false;
      }
    }
    return elements >= 0 && characters >= 0;
  }
}
