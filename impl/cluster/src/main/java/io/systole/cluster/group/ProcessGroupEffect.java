package io.systole.cluster.group;

import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;
import io.systole.kernel.View;
import io.systole.xml.Element;

/** The commands of {@link ProcessGroupMachine} to its engine. */
public sealed interface ProcessGroupEffect {

  /** Send to all nodes of the view, including this node. */
  record Multicast(NodeMessage message) implements ProcessGroupEffect, SendingEffect {}

  /** Report a view to this node's process in {@code group}. */
  record TellView(String group, View view) implements ProcessGroupEffect {}

  /** Deliver a message to this node's process in {@code group}. */
  record Deliver(String group, NodeName sender, Element payload) implements ProcessGroupEffect {}

  /** Notify this node's process in {@code group} that its membership has ended. */
  record TellDisconnected(String group, String reason) implements ProcessGroupEffect {}
}
