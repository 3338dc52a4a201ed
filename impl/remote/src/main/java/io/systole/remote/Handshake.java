package io.systole.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/** How the two ends of a connection prove who they are. */
public interface Handshake {
  /** The encrypted streams of a socket. */
  record Streams(InputStream in, OutputStream out) {}

  /** The ends do not trust each other. Trying again does not help. */
  final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    public RejectedException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** The cluster node's part. */
  Streams connect(Socket socket) throws IOException;

  /** The remote node's part. */
  Streams accept(Socket socket) throws IOException;
}
