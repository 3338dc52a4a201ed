package io.systole.cluster.jgroups;

import io.systole.cluster.MessageCompression;
import io.systole.cluster.group.GroupCodec;
import io.systole.cluster.group.NodeMessage;
import io.systole.cluster.group.NodeView;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.Address;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;

/**
 * Creates the agreed order. Each message goes to the oldest node of its view, the sequencer, which
 * sends it to all nodes. Both hops keep each sender's order, so all nodes receive the messages in
 * the sequencer's order.
 *
 * <p>A message belongs to the view in which it was sent. A message that arrives before its view is
 * buffered. A message that arrives after its view has ended is dropped, even by the sender. Only
 * one thread may use this class.
 */
final class MessageSequencer {

  private static final Logger LOG = Logger.getLogger(MessageSequencer.class.getName());

  /**
   * The most messages to buffer for a view that this node has not entered yet. The limit is
   * generous: each peer sends just one message in a new view, and then waits for this node.
   */
  private static final int MAX_EARLY = 4096;

  private final Address self;
  private final Sink sink;
  private final List<Early> early = new ArrayList<>();
  private @Nullable Present present;

  /** Receives the views, the delivered messages, and the bytes to send. */
  interface Sink {

    void entered(NodeView view);

    void delivered(NodeName sender, NodeMessage message);

    /** Reports why this node is not admitted to the cluster yet. */
    void waits(String reason);

    /** This node was admitted before, but the new view excludes it. */
    void lost(String reason);

    /** Sends to one node, or to all nodes if {@code to} is null, in the order of the calls. */
    void send(@Nullable Address to, byte[] bytes);
  }

  private record Early(Address from, SequencerEnvelope envelope) {}

  private record Present(ViewMembers roster, NodeView view) {}

  MessageSequencer(Address self, Sink sink) {
    this.self = self;
    this.sink = sink;
  }

  void entered(View view) {
    ViewMembers roster = new ViewMembers(view);
    roster.strangers().forEach(this::reportStranger);
    if (!roster.holds(self)) {
      String reason = roster.strangers().getOrDefault(self, "it is not in the view");
      if (present == null) {
        sink.waits(reason);
      } else {
        sink.lost("the cluster has no place for this node any more: " + reason);
      }
      return;
    }
    Present entered = new Present(roster, roster.nodes());
    present = entered;
    sink.entered(entered.view());
    long number = entered.view().id().number();
    List<Early> waited = List.copyOf(early);
    early.clear();
    for (Early letter : waited) {
      if (letter.envelope().view().number() >= number) {
        arrived(letter.from(), letter.envelope());
      }
    }
  }

  private void reportStranger(Address other, String reason) {
    if (!other.equals(self)) {
      LOG.warning("the node at " + other + " is not counted: " + reason);
    }
  }

  /** Sends a message to all nodes. Drops it unless it was made for the current view. */
  void send(NodeName sender, NodeMessage message) throws GroupCodec.TooLargeException {
    Present here = present;
    if (here != null && here.view().id().equals(message.view())) {
      byte[] payload = MessageCompression.pack(GroupCodec.encode(message));
      SequencerEnvelope envelope = SequencerEnvelope.toOrder(message.view(), sender, payload);
      Address sequencer = here.roster().sequencer();
      if (sequencer.equals(self)) {
        sink.send(null, envelope.inOrder().write());
      } else {
        sink.send(sequencer, envelope.write());
      }
    }
  }

  void arrived(Address from, SequencerEnvelope envelope) {
    Present here = present;
    ViewId view = envelope.view();
    if (here != null && here.view().id().equals(view)) {
      inView(here, from, envelope);
    } else if (here == null || view.number() > here.view().id().number()) {
      if (early.size() < MAX_EARLY) {
        early.add(new Early(from, envelope));
      } else {
        LOG.warning("node " + envelope.sender() + " is too far ahead; a message is dropped");
      }
    }
  }

  private void inView(Present here, Address from, SequencerEnvelope envelope) {
    boolean fromSequencer = here.roster().sequencer().equals(from);
    if (envelope.isOrdered() && fromSequencer) {
      deliver(envelope);
    } else if (!envelope.isOrdered()
        && here.roster().sequencer().equals(self)
        && here.roster().name(from).filter(envelope.sender()::equals).isPresent()) {
      sink.send(null, envelope.inOrder().write());
    }
  }

  private void deliver(SequencerEnvelope envelope) {
    try {
      byte[] payload = MessageCompression.unpack(envelope.payload(), XmlLimits.MESSAGE.maxBytes());
      sink.delivered(envelope.sender(), GroupCodec.decode(payload));
    } catch (IOException | GroupCodec.MalformedException e) {
      LOG.log(
          Level.WARNING,
          e,
          () ->
              "node "
                  + envelope.sender()
                  + " sent what this node does not understand; run one version on all nodes");
    }
  }
}
