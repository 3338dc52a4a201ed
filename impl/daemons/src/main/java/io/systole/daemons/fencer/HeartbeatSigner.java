package io.systole.daemons.fencer;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * Signs or verifies the heartbeats of one node in one view. A heartbeat has the id of the key, a
 * sequence number, an optional note, and an HMAC-SHA256 over those fields.
 */
final class HeartbeatSigner {
  static final int KEY_BYTES = 32;

  private static final int HEADER_BYTES = 2 * Long.BYTES;
  private static final int MAC_BYTES = 32;

  private final HashFunction mac;
  private final long id;
  private long number;

  HeartbeatSigner(byte[] key) {
    this.mac = Hashing.hmacSha256(key);
    this.id = mac.hashBytes(new byte[0]).asLong();
  }

  byte[] seal(String text) {
    byte[] body =
        Bytes.concat(
            Longs.toByteArray(id),
            Longs.toByteArray(++number),
            text.getBytes(StandardCharsets.UTF_8));
    return Bytes.concat(body, mac.hashBytes(body).asBytes());
  }

  /**
   * Verifies a heartbeat and returns its note. Empty if the heartbeat was signed with another key,
   * was altered, or is not newer than the last one. The threads of all sockets call this.
   */
  synchronized Optional<String> open(byte[] heartbeat) {
    int end = heartbeat.length - MAC_BYTES;
    ByteBuffer header = ByteBuffer.wrap(heartbeat);
    if (end < HEADER_BYTES
        || header.getLong(0) != id
        || header.getLong(Long.BYTES) <= number
        || !MessageDigest.isEqual(
            mac.hashBytes(heartbeat, 0, end).asBytes(),
            Arrays.copyOfRange(heartbeat, end, heartbeat.length))) {
      return Optional.empty();
    }
    number = header.getLong(Long.BYTES);
    return Optional.of(
        new String(heartbeat, HEADER_BYTES, end - HEADER_BYTES, StandardCharsets.UTF_8));
  }
}
