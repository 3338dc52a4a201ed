package io.systole.scheduler;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Table;
import com.google.common.collect.Tables;
import io.systole.cib.history.ParameterDigest;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.LinkedHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The resource histories of the nodes of a {@link TinyCib}. */
final class TinyHistory {
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<task>\\w+)(/(?<interval>\\d+))?(:(?<source>\\w+)>(?<target>\\w+))?"
              + "=(?<rc>\\d+)(@(?<time>\\d+))?(?<reloadable>~)?(?<kept>!)?");

  /** By node and resource. */
  private final Table<String, String, Element> histories =
      Tables.newCustomTable(new LinkedHashMap<>(), LinkedHashMap::new);

  /** Adds entries after those that there are. */
  void add(String node, String resource, String entries) {
    Element history = of(node, resource);
    int call = history.children().stream().mapToInt(TinyHistory::call).max().orElse(0);
    Element.Builder longer = Element.builder("lrm_resource").attributes(history.attributes());
    history.children().forEach(longer::child);
    for (String words : Splitter.on(' ').split(entries)) {
      longer.child(entry(resource, words, ++call));
    }
    histories.put(node, resource, longer.build());
  }

  private Element of(String node, String resource) {
    Element.Builder empty = Element.builder("lrm_resource");
    empty.attributes("id", resource, "class", "ocf", "provider", "t", "type", "D");
    return histories.row(node).getOrDefault(resource, empty.build());
  }

  private static int call(Element entry) {
    return Integer.parseInt(entry.attribute("call-id", "0"));
  }

  /** Sets an attribute of a history. */
  void set(String node, String resource, String name, String value) {
    histories.put(node, resource, of(node, resource).with(name, value));
  }

  /** Takes all histories from a node's state. */
  void read(Element state) {
    String node = state.attribute("uname", "");
    histories.row(node).clear();
    state
        .descendants()
        .filter(element -> element.is("lrm_resource"))
        .forEach(history -> histories.put(node, history.id(), history));
  }

  String xml(String node) {
    return histories.row(node).values().stream()
        .map(Xml::write)
        .collect(
            Collectors.joining(
                "", "<lrm id='" + node + "'><lrm_resources>", "</lrm_resources></lrm>"));
  }

  private static Element entry(String resource, String words, int call) {
    Matcher parts = ENTRY.matcher(words);
    if (!parts.matches()) {
      throw new IllegalArgumentException("no entry of a history: " + words);
    }
    String task = parts.group("task");
    String interval = parts.group("interval") == null ? "0" : parts.group("interval");
    boolean once = interval.equals("0");
    Element.Builder entry = Element.builder("lrm_rsc_op");
    entry.attributes(
        "id",
        String.join("_", resource, task, interval),
        "operation",
        task,
        "interval",
        interval,
        "call-id",
        Integer.toString(call),
        "rc-code",
        parts.group("rc"),
        "op-status",
        "0",
        "op-digest",
        ParameterDigest.of(once ? ImmutableMap.of() : ImmutableMap.of("CRM_meta_timeout", "20000")),
        "transition-key",
        "1:1:" + (once && task.equals("monitor") ? 7 : 0) + ":x");
    if (parts.group("time") != null) {
      entry.attribute("last-rc-change", parts.group("time"));
    }
    if (parts.group("reloadable") != null) {
      entry.attributes(
          "op-force-restart", "", "op-restart-digest", ParameterDigest.of(ImmutableMap.of()));
    }
    if (parts.group("kept") != null) {
      entry.attribute("id", resource + "_last_failure_0");
    }
    if (parts.group("source") != null) {
      entry.attributes(
          "migrate_source", parts.group("source"), "migrate_target", parts.group("target"));
    }
    return entry.build();
  }
}
