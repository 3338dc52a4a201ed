package io.systole.ipc;

import io.systole.posix.Threads;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import jdk.net.ExtendedSocketOptions;

/** One side of a connection that sends frames over a socket, with its own writing thread. */
final class SocketConnection extends Connection {

  private static final int CHUNK = 64 << 10;

  private final SocketChannel channel;
  private final FrameReader reader;
  private volatile PayloadCodec codec = PayloadCodec.NONE;

  SocketConnection(SocketChannel channel, int maxQueued, ScheduledExecutorService timers) {
    super(maxQueued, timers);
    this.channel = channel;
    this.reader = new FrameReader(channel, this::beginWaiting);
  }

  @Override
  void startWriting(Thread.Builder writer, Runnable ended) throws IOException {
    Threads.start(
        writer.unstarted(() -> {
          write();
          ended.run();
        }));
  }

  @Override
  void unpackBy(PayloadCodec agreed) {
    reader.agree(agreed);
  }

  @Override
  void packBy(PayloadCodec agreed) {
    codec = agreed;
  }

  @Override
  Optional<Element> read(XmlLimits limits, Duration rest) throws IOException, IpcException {
    return reader.next(limits, rest);
  }

  @Override
  @SuppressForbidden("java.base has no way to ask who the peer is")
  Credentials peer() throws IOException {
    var peer = channel.getOption(ExtendedSocketOptions.SO_PEERCRED);
    // Without a free file descriptor, the JDK cannot look up names, and reports root as "0".
    String user = peer.user().getName();
    return new Credentials(user.equals("0") ? "root" : user, peer.group().getName());
  }

  @Override
  boolean isOpen() {
    return channel.isOpen();
  }

  @Override
  void stopReading() {
    try {
      channel.shutdownInput();
    } catch (IOException e) {
      close();
    }
  }

  @Override
  void release() {
    try {
      channel.close();
    } catch (IOException e) {
      // No retry is needed: the file descriptor is released even if closing fails.
      throw new UncheckedIOException("closing a local socket", e);
    }
  }

  private void write() {
    try {
      var batch = outbox.take();
      while (!batch.isEmpty()) {
        for (Outbox.Message message : batch) {
          write(message.content());
          message.written().run();
        }
        batch = outbox.take();
      }
      close();
    } catch (IOException e) {
      // The peer has stopped reading, but may still send. The reading thread closes the socket.
      outbox.end();
    } catch (InterruptedException e) {
      close();
    }
  }

  private void write(Element message) throws IOException {
    ByteBuffer frame = codec.frame(message);
    int end = frame.limit();
    while (frame.position() < end) {
      // Write in chunks, because the JDK copies each write into off-heap memory of that size.
      frame.limit(Math.min(end, frame.position() + CHUNK));
      channel.write(frame);
    }
  }
}
