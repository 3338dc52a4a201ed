package io.systole.cib.resources;

import io.systole.cib.NodeState;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads the attributes of nodes: the built-in attributes ({@code #uname} and others), the permanent
 * attributes of the configuration, and the transient attributes of the status (Pacemaker Explained,
 * "Node Attributes").
 */
public final class NodeAttributes {

  private static final String CLUSTER_NAME = "#cluster-name";
  private static final String SITE_NAME = "#site-name";

  private final AttributeSets sets;
  private final RuleInput input;
  private final String clusterName;

  /** Creates a reader. {@code clusterName} is empty if the option cluster-name is not set. */
  public NodeAttributes(AttributeSets sets, RuleInput input, String clusterName) {
    this.sets = sets;
    this.input = input;
    this.clusterName = clusterName;
  }

  /** The attributes of a {@code <node>}, without transient ones. */
  public Map<String, String> permanent(Element node) {
    Map<String, String> attributes = new LinkedHashMap<>();
    if (!clusterName.isEmpty()) {
      attributes.put(CLUSTER_NAME, clusterName);
    }
    attributes.put("#uname", node.attribute("uname", ""));
    attributes.put("#id", node.id());
    sets.read(node, SetKind.PARAMETERS, input.withNode(attributes), attributes);
    return attributes;
  }

  /** Adds the transient attributes of a {@code <node_state>}. They override permanent values. */
  public void putTransient(Element state, Map<String, String> attributes) {
    Map<String, String> found = new LinkedHashMap<>();
    for (Element section : state.children(NodeState.TRANSIENT)) {
      sets.read(section, SetKind.PARAMETERS, input.withNode(attributes), found);
    }
    attributes.putAll(found);
    String site = attributes.getOrDefault("site-name", "");
    if (!site.isEmpty()) {
      attributes.put(SITE_NAME, site);
    } else if (!clusterName.isEmpty()) {
      attributes.putIfAbsent(SITE_NAME, clusterName);
    }
  }

  /** Adds the built-in attributes {@code #kind} and {@code #is_dc}. */
  public static void putKind(NodeKind kind, boolean coordinator, Map<String, String> attributes) {
    attributes.put("#kind", kind.ruleWord());
    attributes.put("#is_dc", Boolean.toString(coordinator));
  }
}
