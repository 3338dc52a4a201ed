package io.systole.ipc;

import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * One side of a connection within a process. It reads from the outbox of the other side, so nothing
 * is serialised or parsed, and both sides share the elements of a CIB.
 */
final class DirectConnection extends Connection {

  private volatile @Nullable DirectConnection other;
  private volatile Runnable ended = () -> {};
  private volatile boolean open = true;

  /** Messages taken from the other outbox but not yet read. Used only by the reading thread. */
  private Iterator<Outbox.Message> taken = Collections.emptyIterator();

  DirectConnection(int maxQueued, ScheduledExecutorService timers) {
    super(maxQueued, timers);
  }

  /** Connects the two ends of a connection. Call this before using either end. */
  static void join(DirectConnection one, DirectConnection another) {
    one.other = another;
    another.other = one;
  }

  @Override
  void startWriting(Thread.Builder writer, Runnable whenEnded) {
    ended = whenEnded;
  }

  @Override
  void unpackBy(PayloadCodec agreed) {
    // No codec is needed: messages within a process are passed as objects.
  }

  @Override
  void packBy(PayloadCodec agreed) {
    // No codec is needed: messages within a process are passed as objects.
  }

  @Override
  Optional<Element> read(XmlLimits limits, Duration rest) throws IOException {
    if (!taken.hasNext()) {
      try {
        taken = other().outbox.take().iterator();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the wait for a message was interrupted");
      }
    }
    if (!open) {
      throw new ClosedChannelException();
    }
    if (!taken.hasNext()) {
      other().close();
      return Optional.empty();
    }
    Outbox.Message message = taken.next();
    message.written().run();
    return Optional.of(message.content());
  }

  /** The peer is this same process. Its user may always connect, so the group is left empty. */
  @Override
  Credentials peer() {
    return new Credentials(System.getProperty("user.name"), "");
  }

  @Override
  boolean isOpen() {
    return open;
  }

  @Override
  void stopReading() {
    other().outbox.end();
  }

  @Override
  void release() {
    open = false;
    stopReading();
    ended.run();
    other().ended.run();
  }

  private DirectConnection other() {
    return Objects.requireNonNull(other);
  }
}
