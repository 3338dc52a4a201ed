package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/** One node of a {@link CibBuilder}. Empty sets are not written. */
final class NodeBuilder {
  final List<String> attributes = new ArrayList<>();
  final List<String> attributeSets = new ArrayList<>();
  final List<String> capacity = new ArrayList<>();
  final List<String> transients = new ArrayList<>();
  final List<String> transientSets = new ArrayList<>();
  final Histories histories = new Histories();

  /** The XML attributes of the node's state. */
  String state;

  /** Whether the status section has this node. */
  boolean listed;

  private final String name;
  private final String id;
  private final boolean remote;

  private NodeBuilder(String name, String id, boolean remote) {
    this.name = name;
    this.id = id;
    this.remote = remote;
    state = remote ? "" : "in_ccm='true' crmd='online' join='member' expected='member'";
    listed = !remote;
  }

  static NodeBuilder member(String name, int id) {
    return new NodeBuilder(name, Integer.toString(id), false);
  }

  static NodeBuilder remote(String name) {
    return new NodeBuilder(name, name, true);
  }

  /** The node's entry in the configuration. A remote node has none. */
  String configuration() {
    String sets =
        set("instance_attributes", "-p", attributes)
            + String.join("", attributeSets)
            + set("utilization", "-u", capacity);
    return remote ? "" : lenientFormat("<node id='%s' uname='%s'>%s</node>", id, name, sets);
  }

  Element status() {
    String sets = set("instance_attributes", "-t", transients) + String.join("", transientSets);
    Element result =
        ShortXml.parse(
            lenientFormat(
                "<node_state id='%s' uname='%s' %s %s>%s</node_state>",
                id,
                name,
                remote ? "remote_node='true'" : "",
                state,
                sets.isEmpty()
                    ? ""
                    : lenientFormat(
                        "<transient_attributes id='%s'>%s</transient_attributes>", id, sets)));
    return histories.section(id).map(result::plus).orElse(result);
  }

  private String set(String tag, String suffix, List<String> pairs) {
    return pairs.isEmpty() ? "" : Pairs.set(tag, name + suffix, pairs.toArray(String[]::new));
  }
}
