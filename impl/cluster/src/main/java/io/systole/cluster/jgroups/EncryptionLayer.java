package io.systole.cluster.jgroups;

import io.systole.cluster.EngineException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArray;
import org.jgroups.util.FastArray;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/**
 * The JGroups layer right above the transport. It encrypts and authenticates every outgoing
 * message, headers included, with the cluster's key. It drops and reports incoming messages that
 * fail this check. So a node with another key can neither read nor send messages. JGroups' own
 * encryption leaves headers and empty messages in the clear, and does not authenticate.
 */
public final class EncryptionLayer extends Protocol {

  private static final short PROTOCOL_ID = 2410;
  private static final long REFUSAL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long REREAD_SECONDS = 2;

  private static final Logger LOG = Logger.getLogger(EncryptionLayer.class.getName());

  static {
    ClassConfigurator.addProtocol(PROTOCOL_ID, EncryptionLayer.class);
    ClassConfigurator.add(EncryptionHeader.MAGIC, EncryptionHeader.class);
  }

  private volatile MessageCipher sealer;
  private volatile String keyFault = "";
  private volatile Optional<Future<?>> rereading = Optional.empty();
  private final Listener listener;
  private final AtomicLong lastRefusal = new AtomicLong(System.nanoTime() - REFUSAL_INTERVAL_NANOS);

  /** Receives reports of mismatched keys, and decides which senders are admitted. */
  interface Listener {

    /** A message arrived that this cluster's key does not decrypt. */
    void couldNotOpen(@Nullable InetSocketAddress from);

    /** A node could not decrypt a message from this node. This report is not authenticated. */
    void couldNotBeOpenedBy(@Nullable InetSocketAddress by);

    boolean admits(Address source);

    boolean isMember(InetSocketAddress address);
  }

  EncryptionLayer(MessageCipher sealer, Listener listener) {
    this.sealer = sealer;
    this.listener = listener;
  }

  @Override
  public void start() {
    rereading =
        Optional.of(
            getTransport()
                .getTimer()
                .scheduleWithFixedDelay(
                    this::reread, REREAD_SECONDS, REREAD_SECONDS, TimeUnit.SECONDS));
  }

  @Override
  public void stop() {
    rereading.ifPresent(task -> task.cancel(false));
  }

  private void reread() {
    try {
      Optional<MessageCipher> renewed = sealer.renewed();
      keyFault = "";
      if (renewed.isPresent()) {
        sealer = renewed.get();
        LOG.info("the cluster key has changed; accepted keys: " + sealer.acceptedKeys());
      }
    } catch (EngineException | GeneralSecurityException e) {
      if (!e.toString().equals(keyFault)) {
        LOG.warning("the cluster key stays as it was: " + e.getMessage());
      }
      keyFault = e.toString();
    }
  }

  @Override
  public Object down(Message message) {
    MessageCipher session = sealer;
    try {
      if (message.getSrc() == null) {
        message.setSrc(local_addr);
      }
      ByteArray plain = Util.messageToBuffer(message);
      long count = session.nextCount();
      byte[] sealed = session.seal(plain.array(), plain.length(), count);
      Message outer =
          new BytesMessage(message.getDest(), sealed)
              .setSrc(message.getSrc())
              .setFlag(message.getFlags(false), false)
              .setFlag(message.getFlags(true), true)
              .putHeader(PROTOCOL_ID, new EncryptionHeader(session.salt(), count, false, here()));
      return down_prot.down(outer);
    } catch (Exception e) {
      throw new IllegalStateException("a message could not be sealed", e);
    }
  }

  @Override
  public @Nullable Object up(Message message) {
    Message opened = open(message);
    return opened == null ? null : up_prot.up(opened);
  }

  @Override
  public void up(MessageBatch batch) {
    FastArray<Message>.FastIterator each = (FastArray<Message>.FastIterator) batch.iterator();
    while (each.hasNext()) {
      Message opened = open(each.next());
      if (opened == null) {
        each.remove();
      } else {
        each.replace(opened);
      }
    }
    if (!batch.isEmpty()) {
      up_prot.up(batch);
    }
  }

  private @Nullable Message open(Message message) {
    EncryptionHeader header = message.getHeader(PROTOCOL_ID);
    if (header == null) {
      listener.couldNotOpen(null);
      return null;
    }
    if (header.isRefusal()) {
      listener.couldNotBeOpenedBy(socket(header.sender()));
      return null;
    }
    try {
      byte[] plain =
          sealer.open(header, message.getArray(), message.getOffset(), message.getLength());
      Message opened = Util.messageFromBuffer(plain, 0, plain.length);
      if (!sameWay(message, opened)) {
        return null;
      }
      if (!listener.admits(opened.getSrc())) {
        refuse(header.sender());
        return null;
      }
      return opened;
    } catch (GeneralSecurityException e) {
      InetSocketAddress from = socket(header.sender());
      listener.couldNotOpen(from);
      if (from != null && listener.isMember(from)) {
        refuse(header.sender());
      }
      return null;
    } catch (Exception e) {
      log.warn("a sealed message holds no message: %s", e);
      return null;
    }
  }

  /**
   * Checks that the unencrypted envelope matches the decrypted message. Both must have the same
   * sender, and must agree on whether the message is a broadcast.
   */
  private static boolean sameWay(Message outer, Message inner) {
    Address source = inner.getSrc();
    return source != null
        && source.equals(outer.getSrc())
        && (inner.getDest() == null) == (outer.getDest() == null);
  }

  /** Notifies a node that its messages are rejected. The rate is limited. */
  private void refuse(@Nullable IpAddress sender) {
    long last = lastRefusal.get();
    long now = System.nanoTime();
    if (sender != null
        && now - last >= REFUSAL_INTERVAL_NANOS
        && lastRefusal.compareAndSet(last, now)) {
      down_prot.down(
          new EmptyMessage(sender)
              .setSrc(local_addr)
              .setFlag(Message.Flag.OOB)
              .putHeader(PROTOCOL_ID, new EncryptionHeader(sealer.salt(), 0, true, here())));
    }
  }

  private @Nullable IpAddress here() {
    return down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, local_addr)) instanceof IpAddress ip
        ? ip
        : null;
  }

  private static @Nullable InetSocketAddress socket(@Nullable IpAddress address) {
    return address == null
        ? null
        : new InetSocketAddress(address.getIpAddress(), address.getPort());
  }
}
