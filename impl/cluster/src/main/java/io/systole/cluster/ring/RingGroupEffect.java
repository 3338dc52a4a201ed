package io.systole.cluster.ring;

import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;
import io.systole.kernel.View;
import io.systole.xml.Element;

/** The effects of {@link RingGroup}: messages to send, and notifications for its listener. */
public sealed interface RingGroupEffect {

  /** Send to all members, including this process. */
  record Multicast(RingMessage word) implements RingGroupEffect, SendingEffect {}

  record TellView(View view) implements RingGroupEffect {}

  record Deliver(NodeName sender, Element payload) implements RingGroupEffect {}

  /** Notify the listener that this process is disconnected from the group. */
  record TellDisconnected(String reason) implements RingGroupEffect {}
}
