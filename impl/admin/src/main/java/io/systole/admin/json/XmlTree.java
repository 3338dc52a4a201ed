package io.systole.admin.json;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.Map;

/** An XML element as it appears in JSON output. */
public record XmlTree(
    String name, Map<String, String> attributes, String text, ImmutableList<Element> children) {

  static XmlTree of(Element element) {
    return new XmlTree(element.name(), element.attributes(), element.text(), element.children());
  }
}
