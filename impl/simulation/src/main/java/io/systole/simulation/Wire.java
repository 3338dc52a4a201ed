package io.systole.simulation;

import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.protocol.attributes.AttributesEffect;
import io.systole.protocol.attributes.AttributesEvent;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;

/** The messages that machines have sent. What a machine receives must be one of them, unchanged. */
final class Wire {

  private final Map<MessageId, Object> sent = new HashMap<>();

  /** Requests of controllers for their own fencing, which their fencers pass on to a peer. */
  private final Handovers ownFencings = new Handovers();

  private Consumer<Element> tap = _ -> {};

  /** Has each multicast of any group reported. */
  void tap(Consumer<Element> listener) {
    tap = listener;
  }

  void multicast(Element message) {
    tap.accept(message);
  }

  boolean isRelayed(Object event) {
    return event instanceof FencingEvent.FenceRequested && ownFencings.isOffered(event);
  }

  void sent(NodeName node, Trace.TracedStep step) {
    Iterator<MessageId> ids = step.sends().iterator();
    for (Object effect : step.effects()) {
      if (effect instanceof SendingEffect) {
        sent.put(ids.next(), message(effect));
      } else if (effect instanceof ControllerEffect.Fence fence && fence.target().equals(node)) {
        ownFencings.offerEffect(fence);
      }
    }
  }

  boolean isAsSent(Trace.TracedStep step) {
    return !(step.cause() instanceof StepCause.Received(MessageId id))
        || message(step.event()).equals(sent.get(id));
  }

  private static Object message(Object effectOrEvent) {
    return switch (effectOrEvent) {
      case ControllerEffect.Multicast(var message) -> message;
      case ControllerEvent.MessageDelivered(_, var message) -> message;
      case ControllerEffect.AnnounceEpoch(var epoch) -> epoch;
      case ControllerEvent.EpochSeen(var epoch) -> epoch;
      case CibEffect.Multicast(var message) -> message;
      case CibEvent.Delivered(_, var message) -> message;
      case FencingEffect.Multicast(var message) -> message;
      case FencingEvent.MessageDelivered(_, var message) -> message;
      case AttributesEffect.Multicast(var message) -> message;
      case AttributesEvent.MessageDelivered(_, var message) -> message;
      default -> throw new IllegalArgumentException("no message is in " + effectOrEvent);
    };
  }
}
