package io.systole.cluster.group;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/** The inputs of {@link ProcessGroupMachine}. */
public sealed interface ProcessGroupEvent {

  record NodesChanged(NodeView view) implements ProcessGroupEvent {}

  /** A message arrived from a node (this one included), in the agreed order of its view. */
  record Received(NodeName sender, NodeMessage message) implements ProcessGroupEvent {}

  record JoinRequested(String group) implements ProcessGroupEvent {}

  /** A process of this node leaves a group, or is removed from it. */
  record LeaveRequested(String group) implements ProcessGroupEvent {}

  record SendRequested(String group, Element payload) implements ProcessGroupEvent {}

  /** A node has not announced its groups for the new view in time; its message might be lost. */
  record TransferOverdue() implements ProcessGroupEvent {}

  /** The engine has ended permanently, so this node is in no view any more. */
  record EngineLost(String reason) implements ProcessGroupEvent {}
}
