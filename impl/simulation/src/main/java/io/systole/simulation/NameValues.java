package io.systole.simulation;

import io.systole.xml.Element;
import java.util.stream.Stream;

/** Writes the sets of name-value pairs of a CIB. A setting has the form {@code name=value}. */
final class NameValues {

  private NameValues() {}

  static Element meta(String owner, String... settings) {
    return pairs("meta_attributes", owner + "-meta", settings);
  }

  static Element pairs(String kind, String id, String... settings) {
    return Element.of(kind, "id", id)
        .withChildren(Stream.of(settings).map(one -> pair(id, one)).toList());
  }

  static Element pair(String set, String setting) {
    String name = setting.substring(0, setting.indexOf('='));
    return Element.of("nvpair", "id", set + "-" + name.replace(':', '.'), "name", name)
        .with("value", setting.substring(name.length() + 1));
  }
}
