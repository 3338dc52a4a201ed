package io.systole.protocol.planning;

import io.systole.kernel.NodeName;

/** A transient attribute of a node. */
public record NodeAttribute(NodeName node, String name) implements Comparable<NodeAttribute> {

  @Override
  public int compareTo(NodeAttribute other) {
    int byNode = node.compareTo(other.node);
    return byNode != 0 ? byNode : name.compareTo(other.name);
  }
}
