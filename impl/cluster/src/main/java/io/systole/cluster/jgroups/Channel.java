package io.systole.cluster.jgroups;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.cluster.EngineException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.ChannelListener;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;

/** Wraps this node's JGroups channel: connects it, queues outgoing messages, and reports events. */
final class Channel {

  private static final Logger LOG = Logger.getLogger(Channel.class.getName());

  /**
   * After a restart, {@code connect} must wait until the view drops this node's old process. The
   * time limit is twice the timeout after which a silent node is dropped, plus this margin.
   */
  private static final Duration LAST_LIFE = Duration.ofSeconds(4);

  private final JGroupsOptions options;
  private final Listener listener;
  private final ExtendedUUID address;
  private final PeerAdmission keys;
  private final JChannel channel;
  private final SendQueue outbox = new SendQueue();
  private final CountDownLatch entered = new CountDownLatch(1);
  private final Thread sender;
  private volatile String refusal = "no other node answers";
  private volatile boolean open = true;

  /** Receives the channel's events, on any thread. */
  interface Listener {

    void entered(View view);

    /** Receives a message. It may block, which slows the senders down. */
    void arrived(Address from, SequencerEnvelope envelope);

    void lost(String reason);
  }

  Channel(JGroupsOptions options, Listener listener) throws EngineException {
    JGroupsLog.install();
    this.options = options;
    this.listener = listener;
    this.address = NodeAddress.of(options.self(), options.members().keySet());
    this.keys = new PeerAdmission(options);
    this.channel = create();
    this.sender =
        Thread.ofPlatform().daemon().name("cluster-send-" + options.self()).unstarted(this::send);
  }

  private JChannel create() throws EngineException {
    try {
      EncryptionLayer seal =
          new EncryptionLayer(new MessageCipher(options.key(), options.cluster()), keys);
      JChannel made = new JChannel(JGroupsStack.of(options, seal));
      // Turn off JGroups' diagnostics, which would open an extra port and answer anyone.
      made.getProtocolStack().getTransport().getDiagnosticsHandler().setEnabled(false);
      made.addAddressGenerator(() -> address);
      made.setName(options.self().value());
      made.setReceiver(new Incoming());
      made.addChannelListener(new Closing());
      return made;
    } catch (GeneralSecurityException e) {
      throw new EngineException("this JVM lacks a cipher that the cluster key needs: " + e, e);
    } catch (Exception e) {
      throw new EngineException("JGroups can't be set up: " + e, e);
    }
  }

  /** The id of this node's engine, which is different after each restart. */
  long incarnation() {
    return NodeAddress.incarnation(address);
  }

  JChannel jgroups() {
    return channel;
  }

  /** Joins the cluster, which takes a second or two. */
  void connect() throws EngineException {
    InetSocketAddress here = options.address();
    try {
      channel.connect(options.cluster());
    } catch (Exception e) {
      throw new EngineException(
          "node "
              + options.self()
              + " can't listen on "
              + here
              + " or join the cluster there ("
              + rootCause(e)
              + "); check the member's address and port, and that nothing else uses them",
          e);
    }
    sender.start();
    if (channel.getView().size() == 1 && keys.refusedBy().isPresent()) {
      throw new EngineException(
          "the node at "
              + keys.refusedBy().get()
              + " has another cluster key than node "
              + options.self()
              + " or does not list it; give all nodes the same key-file and the same members");
    }
    if (!Uninterruptibles.awaitUninterruptibly(
        entered, options.silence().multipliedBy(2).plus(LAST_LIFE))) {
      throw new EngineException(
          "the cluster "
              + options.cluster()
              + " does not take node "
              + options.self()
              + " in: "
              + refusal
              + "; its members are "
              + channel.getView().getMembers());
    }
  }

  /** This node's JGroups address, which is new at each start. */
  Address address() {
    return address;
  }

  void entered() {
    entered.countDown();
  }

  /** Records why this node is not in a view yet, for the error message of {@code connect}. */
  void waits(String reason) {
    refusal = reason;
  }

  ImmutableSortedSet<String> strangers() {
    return keys.strangers();
  }

  /** Sends to one node, or to all if {@code to} is null, without waiting for the network. */
  void send(@Nullable Address to, byte[] bytes) {
    if (!outbox.add(to, bytes)) {
      listener.lost("more than " + SendQueue.HARD_LIMIT + " messages wait for the network");
    }
  }

  void hold(int messages) {
    outbox.hold(messages);
  }

  void awaitRoom() {
    outbox.awaitRoom();
  }

  void close() {
    open = false;
    outbox.close();
    channel.close();
  }

  private void send() {
    for (SendQueue.Letter letter = outbox.take(); letter != null; letter = outbox.take()) {
      try {
        channel.send(new BytesMessage(letter.to(), letter.bytes()));
      } catch (Exception e) {
        if (open) {
          listener.lost("the network layer takes no message: " + rootCause(e));
        }
        return;
      }
    }
  }

  private static Throwable rootCause(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  private final class Incoming implements Receiver {

    @Override
    public void viewAccepted(View view) {
      keys.entered(view);
      listener.entered(view);
    }

    @Override
    public void receive(Message message) {
      try {
        if (message.getLength() > 0
            && message.getArray()[message.getOffset()] == PowerLossReport.KIND) {
          PowerLossReport.read(message.getArray(), message.getOffset(), message.getLength())
              .raise(channel);
          return;
        }
        SequencerEnvelope envelope =
            SequencerEnvelope.read(message.getArray(), message.getOffset(), message.getLength());
        if (!envelope.isOrdered()) {
          // This node must relay the message. Waiting for queue space slows the original sender.
          outbox.awaitRoom();
        }
        listener.arrived(message.getSrc(), envelope);
      } catch (IOException e) {
        LOG.log(
            Level.WARNING,
            e,
            () -> "the node at " + message.getSrc() + " sent what this node does not understand");
      }
    }
  }

  private final class Closing implements ChannelListener {

    @Override
    public void channelClosed(JChannel closed) {
      if (open) {
        listener.lost("the network layer has stopped");
      }
    }
  }
}
