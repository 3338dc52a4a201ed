package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Builds a CIB for a test. By default the cluster has quorum and no fencing, all nodes are online,
 * and the first node is the DC.
 *
 * <p>{@link Resources} and {@link Constraints} write the XML that the methods take. It may use the
 * notation of {@link ShortXml}. A pair is written as {@code name=value}.
 */
public final class CibBuilder {
  private final Map<String, NodeBuilder> nodes = new LinkedHashMap<>();
  private final Map<String, String> root = new LinkedHashMap<>();
  private final Map<String, String> options = new LinkedHashMap<>();
  private final List<String> resources = new ArrayList<>();
  private final List<String> constraints = new ArrayList<>();
  private final List<String> sections = new ArrayList<>();
  private final List<Element> ledger = new ArrayList<>();
  private boolean fencing;

  /** The number of the last action that has a transition key of its own. */
  private int actions = 1;

  private CibBuilder() {
    root.put("have-quorum", "1");
    root.put("dc-uuid", "1");
  }

  /** Begins with these cluster nodes. Their ids count from 1. */
  public static CibBuilder nodes(String... names) {
    CibBuilder cib = new CibBuilder();
    for (String name : names) {
      cib.nodes.put(name, NodeBuilder.member(name, cib.nodes.size() + 1));
    }
    return cib;
  }

  /** Sets an attribute of the root element. */
  public CibBuilder root(String name, String value) {
    root.put(name, value);
    return this;
  }

  /**
   * Adds a version and the schema {@code pacemaker-3.9}, as in a stored CIB. Such a CIB has the
   * option {@code stonith-enabled} in place of {@code fencing-enabled}.
   */
  public CibBuilder versioned() {
    return root("validate-with", "pacemaker-3.9")
        .root("admin_epoch", "0")
        .root("epoch", "1")
        .root("num_updates", "0");
  }

  public CibBuilder option(String name, String value) {
    options.put(name, value);
    return this;
  }

  /** Enables fencing, and adds the device {@code dev}, which runs nowhere. */
  public CibBuilder fencing() {
    fencing = true;
    return resources(Resources.fenceDevice("dev"));
  }

  /** Takes the quorum away, with that {@code no-quorum-policy}. */
  public CibBuilder withoutQuorum(String policy) {
    return root("have-quorum", "0").option("no-quorum-policy", policy);
  }

  public CibBuilder resources(String... xml) {
    resources.addAll(List.of(xml));
    return this;
  }

  /** Adds meta-attributes to a resource that {@link Resources} has written. */
  public CibBuilder set(String resource, String... meta) {
    String open = Resources.metaTag(resource);
    return change(open, open + Pairs.elements(resource, meta));
  }

  /** Adds a parameter to such a primitive. The digests in its histories stay as they are. */
  public CibBuilder parameter(String resource, String pair) {
    String meta = Resources.metaTag(resource);
    return change(meta, Pairs.set("instance_attributes", resource + pair.hashCode(), pair) + meta);
  }

  /** Replaces text in the XML of the resources. */
  public CibBuilder change(String text, String replacement) {
    if (resources.stream().noneMatch(xml -> xml.contains(text))) {
      throw new IllegalArgumentException("no resource has " + text);
    }
    resources.replaceAll(xml -> xml.replace(text, replacement));
    return this;
  }

  public CibBuilder constraints(String... xml) {
    constraints.addAll(List.of(xml));
    return this;
  }

  /**
   * Adds sections to the configuration, such as tags or defaults. A section replaces the builder's
   * own section of that name.
   */
  public CibBuilder also(String... xml) {
    sections.addAll(List.of(xml));
    return this;
  }

  /** Sets a permanent attribute of a cluster node. */
  public CibBuilder attribute(String node, String name, String value) {
    node(node).attributes.add(name + "=" + value);
    return this;
  }

  /** Adds a set of permanent attributes to a cluster node. */
  public CibBuilder attributeSet(String node, String xml) {
    node(node).attributeSets.add(xml);
    return this;
  }

  /** Sets a cluster node's capacity, as pairs. */
  public CibBuilder capacity(String node, String... amounts) {
    node(node).capacity.addAll(List.of(amounts));
    return this;
  }

  /** Sets a transient attribute of a node. */
  public CibBuilder status(String node, String name, String value) {
    node(node).transients.add(name + "=" + value);
    return this;
  }

  /** Adds a set of transient attributes to a node. */
  public CibBuilder statusSet(String node, String xml) {
    node(node).transientSets.add(xml);
    return this;
  }

  /** Replaces the XML attributes of a node's state, apart from its id and name. */
  public CibBuilder state(String node, String xmlAttributes) {
    node(node).state = xmlAttributes;
    return this;
  }

  public CibBuilder lost(String node) {
    return state(node, "in_ccm='false' crmd='offline' join='down' expected='member'");
  }

  /** Sets the number of actions that a node reports it can run at once. */
  public CibBuilder actionLimit(String node, int limit) {
    node(node).histories.actionLimit(limit);
    return this;
  }

  /**
   * Appends results to the history of a resource on a node.
   *
   * @param entries oldest first, each as {@code
   *     task[/interval][:source>target]=rc[@seconds][~][!]}, for example {@code start=0
   *     monitor/10000=7}. With {@code ~} all parameters can be reloaded. With {@code !} the entry
   *     is the last failure.
   * @param attributes pairs that are set on each of these entries
   */
  public CibBuilder ran(String node, String resource, String entries, String... attributes) {
    node(node).histories.add(resource, entries, attributes);
    return this;
  }

  /** Like {@link #ran}, for the connection to a remote or guest node. Adds that node's state. */
  public CibBuilder connected(String node, String remote, String entries) {
    ran(node, remote, entries);
    node(node).histories.set(remote, "provider=pacemaker", "type=remote");
    node(remote).listed = true;
    return this;
  }

  /** Like {@link #ran}, for a resource with a shutdown lock. */
  public CibBuilder locked(String node, String resource, String since, String entries) {
    ran(node, resource, entries);
    node(node).histories.set(resource, "shutdown-lock=" + since);
    return this;
  }

  /** Appends an entry without a result to a history, with further attributes as pairs. */
  public CibBuilder pending(String node, String resource, String task, String... attributes) {
    node(node).histories.addPending(resource, task, ++actions, attributes);
    return this;
  }

  /**
   * Adds an open entry to the ledger.
   *
   * @param attributes pairs for the entry, such as {@code since} in seconds and {@code timeout} in
   *     milliseconds. A name with the prefix {@code CRM_meta_} is a meta-attribute of the call.
   */
  public CibBuilder underWay(String node, String resource, String task, String... attributes) {
    String meta = "meta-" + ++actions;
    Element.Builder metaAttributes = Element.builder("intent_meta").attribute("id", meta);
    Element.Builder intent =
        Element.builder("intent")
            .attributes("id", Histories.key(actions, task), "resource", resource, "task", task)
            .attributes("agent-class", "ocf", "agent-provider", "test", "agent-type", "plain")
            .attributes("node", node, "performer", node, "stage", "open", "meta", meta)
            .attribute("digest", Histories.digest());
    Pairs.map(attributes)
        .forEach((name, value) ->
            (name.startsWith("CRM_meta_") ? metaAttributes : intent)
                .attribute(name.replace("CRM_meta_", ""), value));
    ledger.add(intent.build());
    ledger.add(metaAttributes.build());
    return this;
  }

  /** Replaces the histories by those of another CIB, such as the result of a simulation. */
  public CibBuilder historiesOf(Element cib) {
    for (Element state : cib.child("status").orElseThrow().children("node_state")) {
      NodeBuilder node = node(state.attribute("uname", ""));
      node.histories.read(state);
      node.listed = true;
    }
    return this;
  }

  /** Continues a chain of calls with a function of another module, such as the scheduler. */
  public <T> T to(Function<CibBuilder, T> function) {
    return function.apply(this);
  }

  public Element build() {
    List<Element> status = new ArrayList<>();
    nodes.values().stream().filter(node -> node.listed).forEach(node -> status.add(node.status()));
    if (!ledger.isEmpty()) {
      status.add(Element.of("ledger").withChildren(ledger));
    }
    return Element.builder("cib")
        .attributes(root)
        .child(configuration())
        .child(Element.of("status").withChildren(status))
        .build();
  }

  private Element configuration() {
    StringBuilder members = new StringBuilder();
    nodes.values().forEach(node -> members.append(node.configuration()));
    String further = String.join("", sections);
    StringBuilder text = new StringBuilder("<configuration>");
    for (Map.Entry<String, String> section :
        List.of(
            Map.entry("crm_config", optionSet()),
            Map.entry("nodes", members.toString()),
            Map.entry("resources", String.join("", resources)),
            Map.entry("constraints", String.join("", constraints)))) {
      if (!further.contains("<" + section.getKey())) {
        text.append(
            lenientFormat("<%s>%s</%s>", section.getKey(), section.getValue(), section.getKey()));
      }
    }
    return ShortXml.expand(text + further + "</configuration>", 0);
  }

  private String optionSet() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put(
        root.containsKey("validate-with") ? "stonith-enabled" : "fencing-enabled", "" + fencing);
    all.putAll(options);
    return Pairs.set(
        "cluster_property_set",
        "cib-bootstrap-options",
        all.entrySet().stream().map(Object::toString).toArray(String[]::new));
  }

  /** A name that is no cluster node belongs to a remote or guest node. */
  private NodeBuilder node(String name) {
    return nodes.computeIfAbsent(name, NodeBuilder::remote);
  }
}
