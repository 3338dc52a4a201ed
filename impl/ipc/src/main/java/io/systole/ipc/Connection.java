package io.systole.ipc;

import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * One side of a local connection. Outgoing messages wait in an outbox, so that a sender never
 * blocks on a peer that does not read.
 */
abstract sealed class Connection permits SocketConnection, DirectConnection {

  /** How long a peer may take to read the last messages before the connection is closed. */
  private static final Duration LAST_WORDS = Duration.ofSeconds(2);

  final Outbox outbox;
  private final ScheduledExecutorService timers;
  private volatile Optional<Future<?>> closing = Optional.empty();

  Connection(int maxQueued, ScheduledExecutorService timers) {
    this.timers = timers;
    this.outbox = new Outbox(maxQueued);
  }

  /**
   * Starts sending the queued messages.
   *
   * @param writer the builder of the writing thread, if a thread is needed
   * @param ended called when sending ends, because all messages were sent or the peer has gone
   */
  abstract void startWriting(Thread.Builder writer, Runnable ended) throws IOException;

  /** Sets the codec that incoming messages may use. Only the reading thread may call this. */
  abstract void unpackBy(PayloadCodec agreed);

  abstract void packBy(PayloadCodec agreed);

  /** The next message; empty if the connection has ended. Only the reading thread may call this. */
  abstract Optional<Element> read(XmlLimits limits, Duration rest) throws IOException, IpcException;

  abstract Credentials peer() throws IOException;

  abstract boolean isOpen();

  /** Ends the input, so that a blocked {@link #read} returns. */
  abstract void stopReading();

  abstract void release();

  /** Starts a timeout. When it expires, nothing more is read from the peer. */
  FrameReader.Patience.Waiting beginWaiting(Duration limit) {
    AtomicBoolean over = new AtomicBoolean();
    Runnable stop =
        () -> {
          over.set(true);
          stopReading();
        };
    Optional<ScheduledFuture<?>> end;
    try {
      end = Optional.of(timers.schedule(stop, limit.toMillis(), TimeUnit.MILLISECONDS));
    } catch (RejectedExecutionException closed) {
      // The server has closed, so no timer can be started. Stop reading at once.
      stop.run();
      end = Optional.empty();
    }
    Optional<ScheduledFuture<?>> timer = end;
    return new FrameReader.Patience.Waiting() {
      @Override
      public boolean over() {
        return over.get();
      }

      @Override
      public void close() {
        timer.ifPresent(running -> running.cancel(false));
      }
    };
  }

  Outbox.Offer send(Element message) {
    return send(message, Connection::nothing);
  }

  Outbox.Offer send(Element message, Runnable written) {
    return outbox.offer(new Outbox.Message(message, written));
  }

  void sendLatest(String key, Element message) {
    outbox.offerLatest(key, new Outbox.Message(message, Connection::nothing));
  }

  void sendChange(String key, String family, Element change, Supplier<Element> whole) {
    outbox.offerChange(
        key,
        family,
        new Outbox.Message(change, Connection::nothing),
        () -> new Outbox.Message(whole.get(), Connection::nothing));
  }

  /** Closes once the queued messages are sent, or at the latest after a short grace period. */
  void finish() {
    outbox.end();
    closeSoon();
  }

  void finishWith(Element last) {
    outbox.endWith(new Outbox.Message(last, Connection::nothing));
    closeSoon();
  }

  void close() {
    outbox.end();
    closing.ifPresent(timer -> timer.cancel(false));
    release();
  }

  private void closeSoon() {
    try {
      closing =
          Optional.of(timers.schedule(this::close, LAST_WORDS.toMillis(), TimeUnit.MILLISECONDS));
    } catch (RejectedExecutionException serverClosed) {
      close();
    }
  }

  private static void nothing() {}
}
