package io.systole.coordination;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The framing of journals and snapshots. A frame has the content's length, the checksum of the
 * length, the checksum of the content (4 bytes each), and the content.
 */
final class ChecksummedFrames {
  static final int HEAD_BYTES = 3 * Integer.BYTES;

  /** The size limit of a frame. Journals of format 1 have the whole store in one frame. */
  private static final int MAX_BYTES = 256 << 20;

  private ChecksummedFrames() {}

  sealed interface Read {
    record Whole(ByteString content) implements Read {}

    /** The input ends in the middle of the frame. */
    record Cut() implements Read {}

    record BadHead() implements Read {}

    record BadContent() implements Read {}
  }

  static ByteBuffer of(MessageLite message) {
    byte[] content = message.toByteArray();
    return ByteBuffer.allocate(HEAD_BYTES + content.length)
        .putInt(content.length)
        .putInt(checksum(Ints.toByteArray(content.length)))
        .putInt(checksum(content))
        .put(content)
        .flip();
  }

  static Read read(InputStream in) throws IOException {
    ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD_BYTES));
    if (head.remaining() < HEAD_BYTES) {
      return new Read.Cut();
    }
    int length = head.getInt();
    if (length < 0 || length > MAX_BYTES || head.getInt() != checksum(Ints.toByteArray(length))) {
      return new Read.BadHead();
    }
    byte[] content = new byte[length];
    if (in.readNBytes(content, 0, length) < length) {
      return new Read.Cut();
    }
    return head.getInt() == checksum(content)
        ? new Read.Whole(UnsafeByteOperations.unsafeWrap(content))
        : new Read.BadContent();
  }

  static int checksum(byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes);
    return (int) sum.getValue();
  }
}
