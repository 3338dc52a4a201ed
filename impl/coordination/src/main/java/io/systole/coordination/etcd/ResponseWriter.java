package io.systole.coordination.etcd;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.protobuf.Message;
import io.netty.channel.ChannelFuture;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Writes the answers of one call as fast as the client reads. Unread answers count toward the
 * port's memory budget. Any thread may call the methods of {@link ResponseSender}, but only the
 * port's thread may call the others.
 */
final class ResponseWriter implements ResponseSender {
  private static final int WINDOW_BYTES = 4 * ResponsePart.BYTES;

  /** A larger part of an answer has to wait for room in the port's memory budget. */
  private static final int LARGE_BYTES = 2 * ResponsePart.BYTES;

  /**
   * The estimated memory, in bytes, that each key or event of a queued answer occupies. So little
   * is enough, because the answer shares its keys and values with the store.
   */
  private static final int ELEMENT_BYTES = 64;

  private static final int MAX_LIST_CHARGE = 16 << 20;

  private final ConnectionUsage connection;
  private final Executor thread;
  private final Encoding encoding;
  private final Deque<Queued> queue = new ArrayDeque<>();
  private final AtomicLong unread = new AtomicLong();
  private final Runnable turn = this::write;
  private Optional<CallStatus> status = Optional.empty();
  private Optional<Runnable> onRoom = Optional.empty();
  private long charged;
  private long unwritten;
  private boolean writing;
  private boolean closed;

  interface Encoding {
    byte[] encode(ResponsePart part);

    ChannelFuture write(byte[] bytes, ResponsePart part);

    void end(CallStatus status);
  }

  private record Queued(PeekingIterator<ResponsePart> parts, long charge) {}

  ResponseWriter(ConnectionUsage connection, Executor thread, Encoding encoding) {
    this.connection = connection;
    this.thread = thread;
    this.encoding = encoding;
    connection.callBegins();
  }

  @Override
  public void send(Message response) {
    int size = response.getSerializedSize();
    unread.addAndGet(size);
    later(() -> {
      if (status.isEmpty()) {
        long list =
            Math.min(MAX_LIST_CHARGE, (long) ELEMENT_BYTES * ResponsePart.elements(response));
        long charge = ELEMENT_BYTES + (list > 0 ? list : size);
        queue.add(new Queued(Iterators.peekingIterator(ResponsePart.split(response)), charge));
        hold(charge);
        write();
      }
    });
  }

  @Override
  public void end(CallStatus given) {
    later(() -> {
      status = status.or(() -> Optional.of(given));
      write();
    });
  }

  @Override
  public boolean hasRoom() {
    return unread.get() < WINDOW_BYTES;
  }

  @Override
  public void whenRoom(Runnable action) {
    later(() -> {
      onRoom = Optional.of(action);
      reportRoom();
    });
  }

  @Override
  public void charge(long bytes) {
    later(() -> hold(bytes));
  }

  /** Adds bytes to the connection's memory usage. Call it only on the network thread. */
  void hold(long bytes) {
    if (!closed) {
      charged += bytes;
      connection.charge(bytes);
    }
  }

  /**
   * Ends the call and frees its queued answers. Bytes already passed to the socket count toward the
   * server's memory limit until they are sent.
   */
  void close() {
    if (!closed) {
      hold(-charged);
      closed = true;
      queue.clear();
      connection.all().leaveQueue(turn);
      connection.callEnds();
    }
  }

  private void later(Runnable action) {
    try {
      thread.execute(() -> {
        if (!closed) {
          action.run();
        }
      });
    } catch (RejectedExecutionException e) {
      Logger.getLogger(ResponseWriter.class.getName()).log(Level.FINE, "the port is closed", e);
    }
  }

  private void write() {
    if (writing) {
      return;
    }
    writing = true;
    while (!queue.isEmpty() && unwritten < ResponsePart.BYTES && mayEncode()) {
      Queued first = queue.getFirst();
      ResponsePart part = first.parts().next();
      if (part.last()) {
        queue.removeFirst();
        hold(-first.charge());
      }
      write(part);
    }
    writing = false;
    if (!closed && queue.isEmpty() && status.isPresent()) {
      encoding.end(status.get());
      close();
    }
  }

  private boolean mayEncode() {
    int size = queue.getFirst().parts().peek().content().getSerializedSize();
    return size <= LARGE_BYTES || connection.all().mayEncode(size, turn);
  }

  private void write(ResponsePart part) {
    byte[] bytes = encoding.encode(part);
    int length = bytes.length;
    int done = part.last() ? part.whole().getSerializedSize() : 0;
    unwritten += length;
    connection.await(this);
    LongConsumer charge =
        part.content().getSerializedSize() > LARGE_BYTES
            ? connection::chargeLargeAnswer
            : connection::charge;
    charge.accept(length);
    var _ =
        encoding
            .write(bytes, part)
            .addListener(write -> {
              charge.accept(-length);
              written(length, done, write.isSuccess());
            });
  }

  private void written(int length, int done, boolean success) {
    unwritten -= length;
    unread.addAndGet(-done);
    connection.stopWaiting(this);
    if (unwritten > 0) {
      connection.await(this);
    }
    if (success) {
      write();
      reportRoom();
    }
    connection.all().wake();
  }

  private void reportRoom() {
    if (hasRoom()) {
      Optional<Runnable> action = onRoom;
      onRoom = Optional.empty();
      action.ifPresent(Runnable::run);
    }
  }
}
