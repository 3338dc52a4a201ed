package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The comment header of an init script.
 *
 * <p>Source: Linux Standard Base Core 5.0, chapter "Comment Conventions for Init Scripts".
 *
 * @param fields the header's values by field name, such as {@code Short-Description}
 */
record InitScriptHeader(ImmutableMap<String, String> fields) {

  private static final String BEGIN = "### BEGIN INIT INFO";
  private static final String END = "### END INIT INFO";

  /** The header fields to copy into the metadata. Fields and order are as in Pacemaker. */
  private static final ImmutableList<String> SPECIAL =
      ImmutableList.of(
          "Provides",
          "Required-Start",
          "Required-Stop",
          "Should-Start",
          "Should-Stop",
          "Default-Start",
          "Default-Stop");

  /** Init scripts do not declare their actions. So each script gets Pacemaker's standard list. */
  private static final ImmutableList<Element> ACTIONS =
      ImmutableList.of(
          Element.of("action", "name", "meta-data", "timeout", "5s"),
          Element.of("action", "name", "start", "timeout", "15s"),
          Element.of("action", "name", "stop", "timeout", "15s"),
          Element.of("action", "name", "status", "timeout", "15s"),
          Element.of("action", "name", "restart", "timeout", "15s"),
          Element.of("action", "name", "force-reload", "timeout", "15s"),
          Element.of("action", "name", "monitor", "timeout", "15s", "interval", "15s"));

  static InitScriptHeader of(String script) {
    Map<String, String> fields = new LinkedHashMap<>();
    boolean inside = false;
    String last = "";
    for (String line : script.lines().toList()) {
      if (!inside) {
        inside = line.startsWith(BEGIN);
        continue;
      }
      if (line.startsWith(END) || !line.startsWith("#")) {
        break;
      }
      int colon = line.indexOf(':');
      if (last.equals("Description") && (line.startsWith("#  ") || line.startsWith("#\t"))) {
        fields.merge(last, line.substring(1).strip(), (before, more) -> before + "\n" + more);
      } else if (colon > 0) {
        last = line.substring(1, colon).strip();
        fields.putIfAbsent(last, line.substring(colon + 1).strip());
      }
    }
    return new InitScriptHeader(ImmutableMap.copyOf(fields));
  }

  /** Generates agent metadata from the header, since init scripts print no metadata. */
  Element metadata(String name) {
    Element.Builder special = Element.builder("special").attribute("tag", "LSB");
    for (String field : SPECIAL) {
      special.child(text(field, fields.getOrDefault(field, "")));
    }
    return Element.builder("resource-agent")
        .attribute("name", name)
        .attribute("version", "0.1")
        .child(text("version", "1.0"))
        .child(text("longdesc", fields.getOrDefault("Description", name)).with("lang", "en"))
        .child(text("shortdesc", fields.getOrDefault("Short-Description", name)).with("lang", "en"))
        .child(Element.of("parameters"))
        .child(Element.builder("actions").children(ACTIONS).build())
        .child(special.build())
        .build();
  }

  private static Element text(String name, String text) {
    return Element.builder(name).text(text).build();
  }
}
