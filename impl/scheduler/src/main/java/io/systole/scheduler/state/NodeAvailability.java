package io.systole.scheduler.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether each node is online, unclean or shutting down during a transition. For a cluster node the
 * status decides. For a remote or guest node the plan for its connection decides, so each phase of
 * the scheduler may change the condition. Immutable: every change returns a new value.
 */
public final class NodeAvailability {

  private final boolean[] online;
  private final boolean[] unclean;
  private final boolean[] shutdown;
  private final Node.@Nullable FenceReason[] fenceReasons;

  private NodeAvailability(int count) {
    this.online = new boolean[count];
    this.unclean = new boolean[count];
    this.shutdown = new boolean[count];
    this.fenceReasons = new Node.FenceReason[count];
  }

  private NodeAvailability(NodeAvailability other) {
    this.online = other.online.clone();
    this.unclean = other.unclean.clone();
    this.shutdown = other.shutdown.clone();
    this.fenceReasons = other.fenceReasons.clone();
  }

  /** Returns each node's availability as the CIB's status records it, before any planning. */
  public static NodeAvailability of(List<Node> nodes) {
    NodeAvailability conditions = new NodeAvailability(nodes.size());
    for (Node node : nodes) {
      int i = node.index;
      conditions.online[i] = node.online;
      conditions.unclean[i] = node.unclean;
      conditions.shutdown[i] = node.shutdown;
      conditions.fenceReasons[i] = node.fenceReasons.isEmpty() ? null : node.fenceReasons.get(0);
    }
    return conditions;
  }

  /**
   * Returns a copy in which a remote or guest node is online, because its connection will run. A
   * node that was missing from the status then needs no startup fencing.
   */
  public NodeAvailability connected(Node node) {
    NodeAvailability changed = new NodeAvailability(this);
    changed.online[node.index] = true;
    changed.unclean[node.index] &= !node.unseen;
    return changed;
  }

  /** A copy in which a remote node or guest counts as shutting down, for lack of a connection. */
  public NodeAvailability disconnected(Node node) {
    NodeAvailability changed = new NodeAvailability(this);
    changed.shutdown[node.index] = true;
    return changed;
  }

  /** Returns a copy of this object in which the node is unclean, and so must be fenced. */
  public NodeAvailability lost(Node node, FenceCause cause) {
    NodeAvailability changed = new NodeAvailability(this);
    changed.unclean[node.index] = true;
    if (changed.fenceReasons[node.index] == null) {
      changed.fenceReasons[node.index] = new Node.FenceReason(cause, "");
    }
    return changed;
  }

  public boolean online(Node node) {
    return online[node.index];
  }

  public boolean unclean(Node node) {
    return unclean[node.index];
  }

  public boolean clean(Node node) {
    return online[node.index] && !unclean[node.index];
  }

  public boolean shutdown(Node node) {
    return shutdown[node.index];
  }

  /** Why the node must be fenced, or null if no specific reason is known. */
  public Node.@Nullable FenceReason fenceReason(Node node) {
    return fenceReasons[node.index];
  }

  /**
   * Whether the node can run resources. Standby normally rules that out. But a node that the
   * cluster put in standby after repeated fencings still takes resources that no other node can.
   */
  public boolean available(Node node) {
    int i = node.index;
    return online[i]
        && !shutdown[i]
        && !unclean[i]
        && (!node.standby || node.held())
        && !node.maintenance;
  }
}
