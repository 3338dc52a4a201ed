package io.systole.xml;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Collects all bytes to hash, so that the hash function is called only once. Do not change the
 * encoding (numbers are little-endian): nodes store digests and compare them with each other.
 */
final class DigestInput {

  private byte[] bytes = new byte[MerkleTreeOfChildren.FEW * 2 * Long.BYTES];
  private int size;

  void put(int number) {
    put(number, Integer.BYTES);
  }

  /** Writes the length first, so that different sequences of strings give different bytes. */
  void put(String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    put(encoded.length);
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, size, encoded.length);
    size += encoded.length;
  }

  void put(Digest digest) {
    put(digest.high(), Long.BYTES);
    put(digest.low(), Long.BYTES);
  }

  private void put(long number, int length) {
    reserve(length);
    for (int i = 0; i < length; i++) {
      bytes[size++] = (byte) (number >>> (Byte.SIZE * i));
    }
  }

  Digest digest() {
    return Digest.of(bytes, size);
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
    }
  }
}
