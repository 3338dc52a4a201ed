package io.systole.cib.resources;

/** How the cluster reaches a node. */
public enum NodeKind {
  /** The node runs the cluster's own daemons. */
  MEMBER,
  /** The node is reached through a connection resource. */
  REMOTE,
  /** The node runs in a virtual machine or container that is a resource. */
  GUEST;

  /** The name that rules give a kind of node, as the value of {@code #kind}. */
  public String ruleWord() {
    return switch (this) {
      case MEMBER -> "cluster";
      case REMOTE -> "remote";
      case GUEST -> "container";
    };
  }
}
