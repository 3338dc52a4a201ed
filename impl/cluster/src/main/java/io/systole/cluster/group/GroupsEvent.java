package io.systole.cluster.group;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/** The inputs of {@link Groups}. */
public sealed interface GroupsEvent {

  record NodesChanged(NodeView view) implements GroupsEvent {}

  /** A message arrived from a node (this one included), in the agreed order of its view. */
  record Received(NodeName sender, NodeMessage message) implements GroupsEvent {}

  record JoinRequested(String group) implements GroupsEvent {}

  /** A process of this node leaves a group, or is removed from it. */
  record LeaveRequested(String group) implements GroupsEvent {}

  record SendRequested(String group, Element payload) implements GroupsEvent {}

  /** A node has not announced its groups for the new view in time; its message might be lost. */
  record TransferOverdue() implements GroupsEvent {}

  /** The engine has ended permanently, so this node is in no view any more. */
  record EngineLost(String reason) implements GroupsEvent {}
}
