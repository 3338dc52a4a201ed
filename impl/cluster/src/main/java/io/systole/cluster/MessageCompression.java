package io.systole.cluster;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.systole.posix.ZstdLibrary;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Compresses long messages between nodes with Zstandard. The first bytes show whether a message is
 * compressed, because no XML begins like a Zstandard frame. No dictionary is used, so that nodes
 * need not agree on one; long messages shrink nearly as well without.
 */
public final class MessageCompression {

  /** Shorter messages stay uncompressed: the saving is less than the engine's frame overhead. */
  public static final int LEAST_BYTES = 2048;

  private static final int LEVEL = 3;

  /** Limits the decompression window to 8 MB. */
  private static final int MAX_WINDOW_LOG = 23;

  private static final byte[] MAGIC = {0x28, (byte) 0xB5, 0x2F, (byte) 0xFD};

  static {
    ZstdLibrary.locate();
  }

  private MessageCompression() {}

  /** Returns the bytes to send: the message, compressed if that is worthwhile. */
  public static byte[] pack(byte[] message) {
    if (message.length < LEAST_BYTES) {
      return message;
    }
    byte[] packed = Zstd.compress(message, LEVEL);
    return packed.length < message.length ? packed : message;
  }

  /**
   * Returns a received message, decompressed if necessary. Memory is allocated for the actual data,
   * not for the size that the message's header claims.
   *
   * @param most the limit of the decompressed size in bytes
   * @throws IOException if the message is damaged or exceeds the limit
   */
  public static byte[] unpack(byte[] bytes, int most) throws IOException {
    if (!isPacked(bytes)) {
      return bytes;
    }
    try (InputStream plain =
        new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(bytes))
            .setLongMax(MAX_WINDOW_LOG)) {
      byte[] message = plain.readNBytes(most + 1);
      if (message.length > most) {
        throw new IOException(
            "a packed message has more than " + most + " bytes, the most allowed");
      }
      return message;
    }
  }

  static boolean isPacked(byte[] bytes) {
    if (bytes.length < MAGIC.length) {
      return false;
    }
    for (int i = 0; i < MAGIC.length; i++) {
      if (bytes[i] != MAGIC[i]) {
        return false;
      }
    }
    return true;
  }
}
