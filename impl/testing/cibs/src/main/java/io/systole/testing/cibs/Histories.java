package io.systole.testing.cibs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The resource histories of one node of a {@link CibBuilder}. */
public final class Histories {
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<task>\\w+)(/(?<interval>\\d+))?(:(?<source>\\w+)>(?<target>\\w+))?"
              + "=(?<rc>\\d+)(@(?<time>\\d+))?(?<reloadable>~)?(?<kept>!)?");

  private static final String NO_PARAMETERS = digest();
  private static final String DEFAULT_TIMEOUT = digest("CRM_meta_timeout=20000");

  private final Map<String, Element> byResource = new LinkedHashMap<>();
  private Element list = Element.of("lrm_resources");

  Histories() {}

  /** The digest of parameters, given as {@code name=value}, as in {@code op-digest}. */
  @SuppressWarnings("deprecation") // The format of the history demands MD5.
  public static String digest(String... parameters) {
    Element all =
        Element.builder("parameters").attributes(new TreeMap<>(Pairs.map(parameters))).build();
    return Hashing.md5().hashString(" " + Xml.write(all) + "\n", UTF_8).toString();
  }

  /** The transition key of an action that does not recur. */
  static String key(int action, String task) {
    int expected = task.equals("monitor") ? 7 : 0;
    return action + ":1:" + expected + ":00000000-0000-0000-0000-000000000000";
  }

  void add(String resource, String entries, String... attributes) {
    Element history = of(resource);
    int call = history.children().stream().mapToInt(Histories::call).max().orElse(0);
    for (String words : Splitter.on(' ').split(entries)) {
      history =
          history.plus(entry(resource, words, ++call).attributes(Pairs.map(attributes)).build());
    }
    byResource.put(resource, history);
  }

  void addPending(String resource, String task, int action, String... attributes) {
    String key = key(action, task);
    Element entry =
        entry(resource, task + "=193", -1)
            .attributes("id", resource + "_pending_" + task + "_0", "op-status", "-1")
            .attributes("transition-key", key, "transition-magic", "-1:193;" + key)
            .attributes(Pairs.map(attributes))
            .build();
    byResource.put(resource, of(resource).plus(entry));
  }

  /** Sets attributes of a history. */
  void set(String resource, String... pairs) {
    Pairs.map(pairs)
        .forEach((name, value) -> byResource.put(resource, of(resource).with(name, value)));
  }

  void actionLimit(int limit) {
    list = list.with("default-action-limit", Integer.toString(limit));
  }

  /** Replaces all histories by those of a node's state. */
  void read(Element state) {
    byResource.clear();
    state
        .descendants()
        .filter(element -> element.is("lrm_resource"))
        .forEach(history -> byResource.put(history.id(), history));
  }

  /** The {@code lrm} element, unless it would be empty. */
  Optional<Element> section(String nodeId) {
    return byResource.isEmpty() && list.attributes().isEmpty()
        ? Optional.empty()
        : Optional.of(Element.of("lrm", "id", nodeId).plus(list.withChildren(byResource.values())));
  }

  private Element of(String resource) {
    return byResource.getOrDefault(
        resource,
        Element.of(
            "lrm_resource", "id", resource, "class", "ocf", "provider", "test", "type", "plain"));
  }

  private static int call(Element entry) {
    return Integer.parseInt(entry.attribute("call-id", "0"));
  }

  private static Element.Builder entry(String resource, String words, int call) {
    Matcher parts = ENTRY.matcher(words);
    if (!parts.matches()) {
      throw new IllegalArgumentException("no entry of a history: " + words);
    }
    String task = parts.group("task");
    String interval = requireNonNullElse(parts.group("interval"), "0");
    String name = String.join("_", resource, task, interval);
    String rc = parts.group("rc");
    boolean once = interval.equals("0");
    String key = key(1, once ? task : "");
    Element.Builder entry =
        Element.builder("lrm_rsc_op")
            .attribute("id", parts.group("kept") == null ? name : resource + "_last_failure_0")
            .attributes("operation", task, "operation_key", name, "interval", interval)
            .attributes("call-id", Integer.toString(call), "rc-code", rc, "op-status", "0")
            .attributes("transition-key", key, "transition-magic", "0:" + rc + ";" + key)
            .attribute("op-digest", once ? NO_PARAMETERS : DEFAULT_TIMEOUT)
            .attribute("last-rc-change", Optional.ofNullable(parts.group("time")))
            .attribute("migrate_source", Optional.ofNullable(parts.group("source")))
            .attribute("migrate_target", Optional.ofNullable(parts.group("target")));
    return parts.group("reloadable") == null
        ? entry
        : entry.attributes("op-force-restart", "", "op-restart-digest", NO_PARAMETERS);
  }
}
