package io.systole.node.journal;

import com.google.common.collect.ImmutableList;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.xml.Element;
import java.util.List;

/** Converts the difference of two configurations to and from the XML of the journal. */
final class ConfigurationDifferenceCodec {

  private ConfigurationDifferenceCodec() {}

  static List<Element> write(ConfigurationDiff difference) {
    return difference.items().stream()
        .map(item ->
            Element.of("object", "fate", item.kind().name(), "type", item.type(), "id", item.id())
                .withChildren(
                    item.details().stream().map(ConfigurationDifferenceCodec::write).toList()))
        .toList();
  }

  private static Element write(ConfigurationDiff.Detail detail) {
    return Element.builder("setting")
        .attribute("name", detail.name())
        .attribute("before", detail.before())
        .attribute("after", detail.after())
        .build();
  }

  static ConfigurationDiff read(Element change) {
    return new ConfigurationDiff(
        change.children("object").stream()
            .map(ConfigurationDifferenceCodec::item)
            .collect(ImmutableList.toImmutableList()));
  }

  private static ConfigurationDiff.Item item(Element object) {
    return new ConfigurationDiff.Item(
        ConfigurationDiff.Kind.valueOf(object.attribute("fate", "")),
        object.attribute("type", ""),
        object.id(),
        object.children("setting").stream()
            .map(one ->
                new ConfigurationDiff.Detail(
                    one.attribute("name", ""), one.attribute("before"), one.attribute("after")))
            .collect(ImmutableList.toImmutableList()));
  }
}
