package io.systole.cib.configuration;

import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the settings of a resource, node or other configured element under readable names. */
final class ObjectSettings {

  /**
   * The value of a setting.
   *
   * @param shown the text with secrets hidden
   */
  record Value(String text, String shown) {}

  private final Map<String, Value> values = new LinkedHashMap<>();

  private ObjectSettings() {}

  /** Maps the name of each setting to its value. Members of a group or clone appear only by id. */
  static Map<String, Value> of(Element object) {
    ObjectSettings settings = new ObjectSettings();
    boolean hasAgent = ElementEquivalence.isResource(object) && object.has("class");
    if (hasAgent) {
      settings.put(
          "agent",
          Stream.of("class", "provider", "type")
              .flatMap(name -> object.attribute(name).stream())
              .collect(Collectors.joining(":")));
    }
    Element shown = SecretRedaction.STANDARD.attributes(object);
    object
        .attributes()
        .forEach((name, value) -> {
          if (!name.matches(hasAgent ? "id|class|provider|type" : "id|uname")) {
            settings.put(name, new Value(value, shown.attribute(name, "")));
          }
        });
    List<String> members =
        object.children().stream().filter(ElementEquivalence::isResource).map(Element::id).toList();
    if (!members.isEmpty()) {
      settings.put("members", String.join(" ", members));
    }
    object.children().stream()
        .filter(child -> !ElementEquivalence.isResource(child))
        .forEach(child -> settings.add(object, child));
    return settings.values;
  }

  private void add(Element object, Element part) {
    if (ElementEquivalence.isSet(part) && isPlain(part)) {
      String prefix = prefix(object, part);
      for (Element pair : part.children()) {
        put(
            prefix + pair.attribute("name", ""),
            new Value(
                pair.attribute("value", ""),
                SecretRedaction.STANDARD.element(pair).attribute("value", "")));
      }
    } else if (part.is("operations") && !part.children().isEmpty()) {
      part.children().forEach(this::operation);
    } else if (part.is("recipient") && part.children().isEmpty()) {
      put("recipient", part.attribute("value", ""));
    } else {
      put(part.name(), xml(part));
    }
  }

  private void operation(Element operation) {
    String name =
        "op "
            + operation.attribute("name", "")
            + operation.attribute("role").map(role -> " " + role).orElse("");
    if (operation.children().isEmpty()) {
      put(
          name,
          operation.attributes().entrySet().stream()
              .filter(one -> !one.getKey().matches("id|name|role"))
              .map(one -> one.getKey() + "=" + one.getValue())
              .sorted()
              .collect(Collectors.joining(" ")));
    } else {
      put(name, xml(operation));
    }
  }

  private static boolean isPlain(Element set) {
    return !set.has("score")
        && !set.children().isEmpty()
        && set.children().stream().allMatch(pair -> pair.is(NvPair.TAG) && pair.has("name"));
  }

  private static String prefix(Element object, Element set) {
    if (!object.is("node") && !object.has("id")) {
      return "";
    }
    if (set.is(SetKind.PARAMETERS.tag())) {
      return object.is("node") ? "attribute " : "parameter ";
    }
    return set.is(SetKind.OPTIONS.tag()) ? "meta " : "utilization ";
  }

  private static Value xml(Element element) {
    return new Value(Xml.write(element), Xml.write(SecretRedaction.STANDARD.element(element)));
  }

  private void put(String name, String text) {
    put(name, new Value(text, SecretRedaction.STANDARD.text(text)));
  }

  private void put(String name, Value value) {
    String free = name;
    for (int count = 2; values.containsKey(free); count++) {
      free = name + " #" + count;
    }
    values.put(free, value);
  }
}
