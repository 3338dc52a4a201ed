package io.systole.scheduler.state;

import com.google.common.base.CharMatcher;
import io.systole.cib.NodeState;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.NodeAttributes;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Locale;

/** Reads the nodes that are configured. */
final class NodeReader {

  private static final CharMatcher ZERO = CharMatcher.is('0');

  private final ClusterReader cluster;

  NodeReader(ClusterReader cluster) {
    this.cluster = cluster;
  }

  void readConfigured() {
    for (NodeDefinition definition : cluster.defined.nodes()) {
      boolean remote = definition.kind() != NodeKind.MEMBER;
      Node node = add(definition.id(), definition.name(), remote);
      node.kind = definition.kind();
      definition.listed().ifPresent(xml -> readListed(node, xml));
      if (!definition.bundle().isEmpty()) {
        node.score = -Score.INFINITY;
        node.replica = true;
        if (!node.listed) {
          cluster.newReplicas.put(definition.bundle(), node.name);
        }
      }
    }
    cluster.configuredNodes = cluster.nodes.size() - cluster.newReplicas.size();
    addRemovedNodes();
    place();
  }

  private void readListed(Node node, Element xml) {
    node.score = Score.parse(xml.attribute("score", "0"), 0);
    node.listed = true;
    node.attributes = cluster.nodeAttributes.permanent(xml);
    cluster.sets.read(
        xml, SetKind.UTILIZATION, cluster.ruleInput().withNode(node.attributes), node.utilization);
  }

  private void addRemovedNodes() {
    for (Element state : cluster.status.children(NodeState.TAG)) {
      cluster.histories.of(state).connections().forEach(this::addIfRemoved);
    }
  }

  private void addIfRemoved(Element history) {
    Element namesake = cluster.references.find(history.id());
    boolean other = namesake != null && namesake.is("primitive");
    if (!other && !cluster.nodesByName.containsKey(history.id())) {
      Node node = add(history.id(), history.id(), true);
      node.kind = history.has("container") ? NodeKind.GUEST : NodeKind.REMOTE;
      node.configured = false;
    }
  }

  /** Sorts the nodes by name, and gives each node its final index. */
  private void place() {
    cluster.nodes.sort(Comparator.comparing(Node::name, NodeReader::compareNames));
    for (int i = 0; i < cluster.nodes.size(); i++) {
      Node old = cluster.nodes.get(i);
      Node placed = new Node(i, old.id, old.name, old.kind);
      placed.score = old.score;
      placed.configured = old.configured;
      placed.listed = old.listed;
      placed.replica = old.replica;
      placed.attributes = old.attributes;
      placed.utilization = old.utilization;
      placed.unclean = old.unclean;
      placed.coordinator = old.id.equals(cluster.cib.attribute("dc-uuid", ""));
      NodeAttributes.putKind(placed.kind, placed.coordinator, placed.attributes);
      cluster.nodes.set(i, placed);
      cluster.nodesById.put(placed.id, placed);
      cluster.nodesByName.put(placed.name, placed);
      cluster.nodesByKey.putIfAbsent(NodeName.key(placed.name), placed);
    }
  }

  private Node add(String id, String name, boolean remote) {
    Node node =
        new Node(cluster.nodes.size(), id, name, remote ? NodeKind.REMOTE : NodeKind.MEMBER);
    // A node is unclean until its status is seen, unless startup fencing is disabled.
    node.unclean = !remote && cluster.fencesStrangers();
    cluster.nodes.add(node);
    cluster.nodesById.put(id, node);
    cluster.nodesByName.put(name, node);
    return node;
  }

  /** Compares names ignoring case, with embedded numbers compared by value. */
  static int compareNames(String a, String b) {
    int i = 0;
    int j = 0;
    while (i < a.length() && j < b.length()) {
      char x = a.charAt(i);
      char y = b.charAt(j);
      if (Character.isDigit(x) && Character.isDigit(y)) {
        int endI = endOfDigits(a, i);
        int endJ = endOfDigits(b, j);
        String left = ZERO.trimLeadingFrom(a.substring(i, endI));
        String right = ZERO.trimLeadingFrom(b.substring(j, endJ));
        int order =
            left.length() != right.length()
                ? Integer.compare(left.length(), right.length())
                : left.compareTo(right);
        if (order != 0) {
          return order;
        }
        i = endI;
        j = endJ;
      } else {
        int order =
            String.valueOf(x)
                .toLowerCase(Locale.ROOT)
                .compareTo(String.valueOf(y).toLowerCase(Locale.ROOT));
        if (order != 0) {
          return order;
        }
        i++;
        j++;
      }
    }
    return Integer.compare(a.length() - i, b.length() - j);
  }

  private static int endOfDigits(String text, int from) {
    int end = from;
    while (end < text.length() && Character.isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }
}
