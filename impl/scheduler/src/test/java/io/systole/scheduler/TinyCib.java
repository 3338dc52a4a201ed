package io.systole.scheduler;

import com.google.common.base.Splitter;
import io.systole.scheduler.simulate.Request;
import io.systole.scheduler.simulate.Simulation;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A CIB in few words, for tests: a quorate cluster without fencing whose nodes are all up. XML is
 * written with single quotes; resources are of one agent and have no parameters.
 */
public final class TinyCib {

  private final List<String> nodes;
  private final Map<String, String> options = new LinkedHashMap<>();
  private final Map<String, String> states = new LinkedHashMap<>();
  private final Map<String, String> attributes = new LinkedHashMap<>();
  private final Map<String, String> sets = new LinkedHashMap<>();
  private final Map<String, String> permanent = new LinkedHashMap<>();
  private final Map<String, String> room = new LinkedHashMap<>();
  private final TinyHistory history = new TinyHistory();
  private final List<String> resources = new ArrayList<>();
  private final List<String> constraints = new ArrayList<>();
  private final Set<String> remotes = new LinkedHashSet<>();
  private String rest = "";
  private boolean quorate = true;

  private TinyCib(List<String> nodes) {
    this.nodes = nodes;
    options.put("fencing-enabled", "false");
  }

  public static TinyCib nodes(String... names) {
    return new TinyCib(List.of(names));
  }

  /** A primitive, with its meta-attributes as {@code name=value}. */
  public static String primitive(String id, String... meta) {
    return "<primitive id='%s' class='ocf' provider='t' type='D'>%s</primitive>"
        .formatted(id, meta(id, meta));
  }

  /** A primitive that is looked at every ten seconds. */
  public static String watched(String id, String... meta) {
    return primitive(id, meta)
        .replace(
            "</primitive>",
            "<operations><op id='%s-m' name='monitor' interval='10s'/></operations></primitive>"
                .formatted(id));
  }

  /** A connection to a remote node of that name. */
  public static String connection(String id) {
    return "<primitive id='%s' class='ocf' provider='pacemaker' type='remote'>%s</primitive>"
        .formatted(id, meta(id));
  }

  public static String group(String id, String... members) {
    return "<group id='%s'>%s%s</group>".formatted(id, meta(id), String.join("", members));
  }

  public static String cloned(String id, String content, String... meta) {
    return "<clone id='%s'>%s%s</clone>".formatted(id, meta(id, meta), content);
  }

  /** A bundle, with the attributes of its engine as {@code name=value}. */
  public static String bundle(String id, String content, String... engine) {
    return "<bundle id='%s'>%s<podman image='i'%s/><network control-port='9'/>%s</bundle>"
        .formatted(id, meta(id), Constraints.attributes(engine), content);
  }

  /** The primitive with what it takes up of a node, as {@code name=amount}. */
  public static String needing(String primitive, String... amounts) {
    String id = "u" + primitive.hashCode();
    return primitive.replace(
        "</primitive>", set("utilization", id, pairs(id, amounts)) + "</primitive>");
  }

  /** The primitive with a further monitor, whose attributes are given as {@code name=value}. */
  public static String monitored(String primitive, String... attributes) {
    String open =
        primitive.contains("</operations>")
            ? primitive
            : primitive.replace("</primitive>", "<operations></operations></primitive>");
    return open.replace(
        "</operations>",
        "<op id='o%s' name='monitor'%s/></operations>"
            .formatted(primitive.hashCode(), Constraints.attributes(attributes)));
  }

  private static String meta(String id, String... pairs) {
    return set("meta_attributes", id + "-meta", pairs(id, pairs));
  }

  private static String pairs(String owner, String... pairs) {
    StringBuilder text = new StringBuilder();
    for (String pair : pairs) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(pair);
      text.append(pair(owner, parts.get(0), parts.get(1)));
    }
    return text.toString();
  }

  private static String pair(String owner, String name, String value) {
    return "<nvpair id='%s.%s' name='%s' value='%s'/>".formatted(owner, name, name, value);
  }

  public TinyCib option(String name, String value) {
    options.put(name, value);
    return this;
  }

  /** Has nodes fenced, by a device that is not started anywhere. */
  public TinyCib fencing() {
    options.put("fencing-enabled", "true");
    return resources(
        "<primitive id='dev' class='stonith' type='fence_t'>%s</primitive>".formatted(meta("dev")));
  }

  public TinyCib resources(String... xml) {
    resources.addAll(List.of(xml));
    return this;
  }

  /** Gives a resource further meta-attributes. */
  public TinyCib set(String resource, String... meta) {
    String open = "<meta_attributes id='" + resource + "-meta'>";
    return change(open, open + pairs(resource, meta));
  }

  /** Gives a primitive a parameter, which is a change if it has run. */
  public TinyCib parameter(String resource, String pair) {
    String meta = "<meta_attributes id='" + resource + "-meta'>";
    String id = resource + "-" + pair.hashCode();
    return change(meta, set("instance_attributes", id, pairs(id, pair)) + meta);
  }

  /** Replaces text in the XML of the resources. */
  public TinyCib change(String text, String replacement) {
    if (resources.stream().noneMatch(xml -> xml.contains(text))) {
      throw new IllegalArgumentException("no resource has " + text);
    }
    resources.replaceAll(xml -> xml.replace(text, replacement));
    return this;
  }

  public TinyCib constraints(String... xml) {
    constraints.addAll(List.of(xml));
    return this;
  }

  /** Adds further elements to the configuration, such as tags or defaults. */
  public TinyCib also(String xml) {
    rest += xml;
    return this;
  }

  /** An attribute of a node that lasts. */
  public TinyCib attribute(String node, String name, String value) {
    permanent.merge(node, pair(node, name, value), String::concat);
    return this;
  }

  /** Sets a node's capacity, as {@code name=amount}. */
  public TinyCib room(String node, String... amounts) {
    room.merge(node, pairs(node + "-u", amounts), String::concat);
    return this;
  }

  /** An attribute of a node until it restarts. */
  public TinyCib status(String node, String name, String value) {
    attributes.merge(node, pair(node + "-s", name, value), String::concat);
    return this;
  }

  /**
   * Adds a set of attributes, such as what a node has room for, to what it has until it restarts.
   */
  public TinyCib statusSet(String node, String xml) {
    sets.merge(node, xml, String::concat);
    return this;
  }

  /** Sets the attributes of a node's state. By default the node is up. */
  public TinyCib state(String node, String xmlAttributes) {
    states.put(node, xmlAttributes);
    return this;
  }

  /** Takes the quorum away, with that {@code no-quorum-policy}. */
  public TinyCib withoutQuorum(String policy) {
    quorate = false;
    return option("no-quorum-policy", policy);
  }

  public TinyCib lost(String node) {
    return state(node, "in_ccm='false' crmd='offline' join='down' expected='member'");
  }

  /**
   * Sets the history of a resource on a node, oldest first, as {@code
   * task[/interval][:source>target]=rc[@seconds][~][!]}, for example {@code start=0
   * monitor/10000=7}. With {@code ~} all parameters can be reloaded; with {@code !} it is kept as
   * the last failure.
   */
  public TinyCib ran(String node, String resource, String entries) {
    history.add(node, resource, entries);
    return this;
  }

  /** As above, of the connection to a remote or guest node, which has a state of its own then. */
  public TinyCib connected(String node, String remote, String entries) {
    history.add(node, remote, entries);
    history.set(node, remote, "provider", "pacemaker");
    history.set(node, remote, "type", "remote");
    remotes.add(remote);
    return this;
  }

  /** As above, of a resource that is kept for the node since it was shut down. */
  public TinyCib locked(String node, String resource, String since, String entries) {
    history.add(node, resource, entries);
    history.set(node, resource, "shutdown-lock", since);
    return this;
  }

  /** Does what is to be done now. What is added afterwards is a change to a running cluster. */
  public TinyCib running() {
    Element after = Objects.requireNonNull(Simulation.run(build(), Request.execution(0)).output());
    for (Element state : after.child("status").orElseThrow().children()) {
      history.read(state);
      if (!nodes.contains(state.attribute("uname", ""))) {
        remotes.add(state.id());
      }
    }
    return this;
  }

  public Element build() {
    StringBuilder text = new StringBuilder();
    text.append("<cib have-quorum='%s' dc-uuid='1'><configuration>".formatted(quorate ? 1 : 0));
    text.append("<crm_config><cluster_property_set id='o'>");
    options.forEach((name, value) -> text.append(pair("o", name, value)));
    text.append("</cluster_property_set></crm_config><nodes>");
    for (int i = 0; i < nodes.size(); i++) {
      String name = nodes.get(i);
      text.append("<node id='%d' uname='%s'>".formatted(i + 1, name))
          .append(set("instance_attributes", name + "-p", permanent.getOrDefault(name, "")))
          .append(set("utilization", name + "-u", room.getOrDefault(name, "")))
          .append("</node>");
    }
    text.append("</nodes><resources>").append(String.join("", resources));
    text.append("</resources><constraints>").append(String.join("", constraints));
    text.append("</constraints>").append(rest).append("</configuration><status>");
    for (int i = 0; i < nodes.size(); i++) {
      appendState(text, i + 1, nodes.get(i));
    }
    for (String remote : remotes) {
      text.append(
          "<node_state id='%s' uname='%s' remote_node='true' %s>%s</node_state>"
              .formatted(remote, remote, states.getOrDefault(remote, ""), content(remote)));
    }
    try {
      return Xml.parse(text.append("</status></cib>").toString());
    } catch (XmlException e) {
      throw new IllegalArgumentException("a test's CIB is not well-formed: " + text, e);
    }
  }

  private static String set(String kind, String id, String pairs) {
    return "<%s id='%s'>%s</%s>".formatted(kind, id, pairs, kind);
  }

  private void appendState(StringBuilder text, int id, String name) {
    String up = "in_ccm='true' crmd='online' join='member' expected='member'";
    text.append(
        "<node_state id='%d' uname='%s' %s>%s</node_state>"
            .formatted(id, name, states.getOrDefault(name, up), content(name)));
  }

  private String content(String node) {
    String attributeSet =
        set("instance_attributes", node + "-t", attributes.getOrDefault(node, ""));
    return set("transient_attributes", node, attributeSet + sets.getOrDefault(node, ""))
        + history.xml(node);
  }

  /** The plan with all its phases and reasons. */
  public Plan explained() {
    return Plan.explained(build(), 0, Origin.LIVE);
  }

  /** Returns the plan at time 0. */
  public GraphWords plan() {
    return plan(0);
  }

  /** Returns the plan at the given time. */
  public GraphWords plan(long nowEpochSeconds) {
    return new GraphWords(Scheduler.schedule(build(), nowEpochSeconds).graph());
  }
}
