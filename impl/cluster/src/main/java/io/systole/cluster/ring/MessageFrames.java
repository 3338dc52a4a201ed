package io.systole.cluster.ring;

import com.google.common.collect.ImmutableList;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Splits messages into frames that an engine accepts, and reassembles the frames of one sender.
 *
 * <p>A frame has a version (1 byte), the message's length and the frame's offset in the message (4
 * bytes each, big endian), and the payload. The frames of a message follow each other. When a new
 * message begins, an unfinished message is dropped.
 */
public final class MessageFrames {

  /** The maximum payload of a frame, without its header. An engine accepts slightly more. */
  public static final int MAX_BYTES = 60_000;

  /** The version of the frame format. Since version 2, the message may be compressed. */
  private static final byte VERSION = 2;

  private static final int HEAD = 1 + Integer.BYTES + Integer.BYTES;

  private final int maxMessage;

  private byte @Nullable [] begun;
  private int filled;

  public MessageFrames(int maxMessage) {
    this.maxMessage = maxMessage;
  }

  /** A frame is invalid or out of sequence. The exception's text is for the administrator. */
  public static final class MalformedException extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
      super(message);
    }
  }

  public static ImmutableList<byte[]> cut(byte[] message) {
    ImmutableList.Builder<byte[]> frames = ImmutableList.builder();
    int at = 0;
    do {
      int size = Math.min(MAX_BYTES, message.length - at);
      byte[] frame = new byte[HEAD + size];
      ByteBuffer _ =
          ByteBuffer.wrap(frame)
              .put(VERSION)
              .putInt(message.length)
              .putInt(at)
              .put(message, at, size);
      frames.add(frame);
      at += size;
    } while (at < message.length);
    return frames.build();
  }

  /** Adds the sender's next frame, and returns the message if this frame completes it. */
  public Optional<byte[]> add(byte[] frame) throws MalformedException {
    ByteBuffer head = ByteBuffer.wrap(frame);
    if (frame.length < HEAD || head.get() != VERSION) {
      begun = null;
      throw new MalformedException("a frame of another version; run one version on all nodes");
    }
    int length = head.getInt();
    int at = head.getInt();
    if (length < 0 || length > maxMessage || head.remaining() > length) {
      begun = null;
      throw new MalformedException(
          "a message of " + length + " bytes, where " + maxMessage + " are allowed");
    }
    return at == 0 ? first(length, head) : next(length, at, head);
  }

  private Optional<byte[]> first(int length, ByteBuffer bytes) {
    begun = new byte[length];
    filled = 0;
    return append(begun, bytes);
  }

  private Optional<byte[]> next(int length, int at, ByteBuffer bytes) throws MalformedException {
    byte[] message = begun;
    if (message == null
        || message.length != length
        || filled != at
        || message.length - filled < bytes.remaining()) {
      begun = null;
      throw new MalformedException("a frame without those before it");
    }
    return append(message, bytes);
  }

  private Optional<byte[]> append(byte[] message, ByteBuffer bytes) {
    int size = bytes.remaining();
    bytes.get(message, filled, size);
    filled += size;
    if (filled < message.length) {
      return Optional.empty();
    }
    begun = null;
    return Optional.of(message);
  }
}
