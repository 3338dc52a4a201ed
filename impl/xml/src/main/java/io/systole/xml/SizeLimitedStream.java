package io.systole.xml;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stream that fails once it exceeds a size limit, so that oversized input is never buffered. */
final class SizeLimitedStream extends FilterInputStream {

  private final int maxBytes;
  private long count;
  private @Nullable IOException failure;

  SizeLimitedStream(InputStream in, int maxBytes) {
    super(in);
    this.maxBytes = maxBytes;
  }

  boolean exceeded() {
    return count > maxBytes;
  }

  /** The error of the underlying stream, if reading it has failed. */
  Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read;
    try {
      read = super.read(into, offset, length);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
    count += Math.max(0, read);
    if (exceeded()) {
      throw new IOException("more than " + maxBytes + " bytes");
    }
    return read;
  }
}
