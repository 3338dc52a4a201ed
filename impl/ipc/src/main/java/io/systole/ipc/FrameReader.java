package io.systole.ipc;

import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads frames from a channel. Memory grows with the bytes received, never with the length that a
 * peer announces.
 */
final class FrameReader {

  /** The size of a frame's header: four bytes for the length, and one for the codec. */
  static final int HEADER = 5;

  private static final int CHUNK = 32 << 10;

  private final ReadableByteChannel channel;
  private final Patience patience;
  private PayloadCodec codec = PayloadCodec.NONE;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(CHUNK).flip();

  /** Limits how long a peer may take to send a frame. A timeout ends the blocked read. */
  @FunctionalInterface
  interface Patience {

    /** Starts the timeout for the rest of a frame. Closing the returned object cancels it. */
    Waiting begin(Duration limit);

    interface Waiting extends AutoCloseable {

      boolean over();

      @Override
      void close();
    }
  }

  FrameReader(ReadableByteChannel channel, Patience patience) {
    this.channel = channel;
    this.patience = patience;
  }

  /** Sets the negotiated codec. Only the reading thread may call this. */
  void agree(PayloadCodec agreed) {
    codec = agreed;
  }

  /**
   * Reads the next message; empty if the peer closed the connection between two frames.
   *
   * @param rest the longest time from the first byte of a frame to its last
   * @throws IpcException if the frame or its message is malformed, too large or too slow
   */
  Optional<Element> next(XmlLimits limits, Duration rest) throws IOException, IpcException {
    if (!buffer.hasRemaining() && !fill()) {
      return Optional.empty();
    }
    if (buffer.remaining() >= HEADER && buffer.remaining() - HEADER >= peekLength() - 1) {
      return Optional.of(message(limits));
    }
    try (Patience.Waiting waiting = patience.begin(rest)) {
      try {
        return Optional.of(message(limits));
      } catch (EOFException e) {
        throw waiting.over()
            ? tooLate(rest)
            : IpcMessages.malformed("the connection ended in a frame");
      }
    }
  }

  private Element message(XmlLimits limits) throws IOException, IpcException {
    int length = (byteOf() << 24) | (byteOf() << 16) | (byteOf() << 8) | byteOf();
    if (length < 1 || length - 1 > limits.maxBytes()) {
      throw new IpcException(
          IpcException.Kind.MALFORMED,
          new IpcError(
              "frame-length",
              "a frame of "
                  + Integer.toUnsignedLong(length)
                  + " bytes was announced, the most is "
                  + limits.maxBytes(),
              "send less at once, and speak the protocol of this socket"));
    }
    int number = byteOf();
    codec.refuseUnlessAgreed(number);
    return codec.unpack(number, payload(length - 1), limits);
  }

  private byte[] payload(int length) throws IOException {
    byte[] payload = new byte[Math.min(length, CHUNK)];
    int have = 0;
    while (have < length) {
      if (!buffer.hasRemaining() && !fill()) {
        throw new EOFException();
      }
      if (have == payload.length) {
        payload = Arrays.copyOf(payload, (int) Math.min(length, 2L * payload.length));
      }
      int count = Math.min(buffer.remaining(), payload.length - have);
      buffer.get(payload, have, count);
      have += count;
    }
    return payload;
  }

  private int peekLength() {
    return buffer.getInt(buffer.position());
  }

  private int byteOf() throws IOException {
    if (!buffer.hasRemaining() && !fill()) {
      throw new EOFException();
    }
    return buffer.get() & 0xFF;
  }

  private boolean fill() throws IOException {
    buffer.clear();
    int count = channel.read(buffer);
    buffer.flip();
    return count > 0;
  }

  private static IpcException tooLate(Duration rest) {
    return new IpcException(
        IpcException.Kind.TIMED_OUT,
        new IpcError(
            "too-slow",
            "a message was not complete within " + rest.toMillis() + " ms",
            "send each message as a whole"));
  }
}
