package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.xml.Element;
import io.systole.xml.XmlNames;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts an agent's parameters to and from the XML attributes of an element. A parameter whose
 * name is invalid in XML becomes a child element, as in Pacemaker's graphs: {@code <param
 * name="9lives" value="nine"/>}.
 */
public final class AgentParameters {

  private AgentParameters() {}

  public static ImmutableSortedMap<String, String> read(Element element) {
    Map<String, String> all = new TreeMap<>(element.attributes());
    for (Element param : element.children("param")) {
      all.put(param.attribute("name", ""), param.attribute("value", ""));
    }
    return ImmutableSortedMap.copyOf(all);
  }

  public static Element write(String name, ImmutableSortedMap<String, String> parameters) {
    Element.Builder element = Element.builder(name);
    parameters.forEach((key, value) -> {
      if (XmlNames.isAttributeName(key)) {
        element.attribute(key, value);
      } else {
        element.child(Element.of("param", "name", key, "value", value));
      }
    });
    return element.build();
  }
}
