package io.systole.protocol.attributes;

import io.systole.kernel.SendingEffect;
import java.util.Optional;

/** The commands of an attribute manager to its shell. */
public sealed interface AttributesEffect {

  /** Sends a message to all members, including this node. */
  record Multicast(AttributesMessage message) implements AttributesEffect, SendingEffect {}

  /**
   * Answers the client that made the request {@code handle}.
   *
   * @param refusal why the change was refused; empty on success
   */
  record ReplyToClient(long handle, Optional<AttributesRefusal> refusal)
      implements AttributesEffect {}

  /** Notify all subscribers of a new value or a deletion. */
  record NotifySubscribers(AttributeKey key, Optional<String> text) implements AttributesEffect {}
}
