package io.systole.kernel.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** A fault that was injected into a run. Each fault has its own line in the trace. */
public sealed interface Fault {

  /**
   * A message did not reach a node.
   *
   * @param group the engine's group that carried the message
   * @param number the message's number in its group, from 1
   */
  record Lost(String group, long number, NodeName receiver) implements Fault {}

  /** A message reached a node a second time. */
  record Duplicated(String group, long number, NodeName receiver) implements Fault {}

  /** A process, or all processes of a node, stopped running without ending. */
  record Paused(NodeName node, String process) implements Fault {}

  /** A paused process runs again and knows nothing of the pause. */
  record Resumed(NodeName node, String process) implements Fault {}

  /** A process, or a node with all of its processes, ended without notice. */
  record Crashed(NodeName node, String process) implements Fault {}

  /** A process or a node restarted with the data that it had on stable storage. */
  record Restarted(NodeName node, String process) implements Fault {}

  /** The network has split. Only nodes in the same set of {@code sides} reach each other. */
  record Partitioned(ImmutableList<ImmutableSortedSet<NodeName>> sides) implements Fault {}

  /** All nodes reach each other again. */
  record Healed() implements Fault {}
}
