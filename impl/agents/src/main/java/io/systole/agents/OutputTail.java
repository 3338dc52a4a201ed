package io.systole.agents;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads a stream without blocking, and keeps only its last bytes. */
final class OutputTail {

  private static final int CHUNK = 8192;

  /** One {@code drain} stops after this many bytes, so endless output cannot block a timeout. */
  private static final int MAX_AT_ONCE = 1 << 20;

  private final InputStream from;
  private final int limit;
  private byte[] bytes = new byte[0];
  private int length;
  private long dropped;

  OutputTail(InputStream from, int limit) {
    this.from = from;
    this.limit = limit;
  }

  boolean drain() throws IOException {
    int taken = 0;
    while (taken < MAX_AT_ONCE) {
      int ready = from.available();
      if (ready <= 0) {
        break;
      }
      byte[] chunk = new byte[Math.min(ready, CHUNK)];
      int read = from.read(chunk, 0, chunk.length);
      if (read <= 0) {
        break;
      }
      append(chunk, read);
      taken += read;
    }
    return taken > 0;
  }

  ProcessOutput kept() {
    shorten();
    return new ProcessOutput(new String(bytes, 0, length, StandardCharsets.UTF_8), dropped);
  }

  private void append(byte[] more, int count) {
    if (length + count > 2 * limit) {
      shorten();
    }
    if (length + count > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
    }
    System.arraycopy(more, 0, bytes, length, count);
    length += count;
  }

  private void shorten() {
    int over = length - limit;
    if (over > 0) {
      System.arraycopy(bytes, over, bytes, 0, limit);
      length = limit;
      dropped += over;
    }
  }
}
