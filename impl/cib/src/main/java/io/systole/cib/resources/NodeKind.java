package io.systole.cib.resources;

/** The kinds of nodes: cluster node, remote node and guest. */
public enum NodeKind {
  /** The node runs the cluster's own daemons. */
  MEMBER,
  /** The node is reached through a connection resource. */
  REMOTE,
  /** The node runs in a virtual machine or container that is a resource. */
  GUEST;

  /** The value that rules see in the node attribute {@code #kind}. */
  public String ruleWord() {
    return switch (this) {
      case MEMBER -> "cluster";
      case REMOTE -> "remote";
      case GUEST -> "container";
    };
  }
}
