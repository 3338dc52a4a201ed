package io.systole.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/** How the two ends of a connection authenticate each other. */
public interface Handshake {
  record Streams(InputStream in, OutputStream out) {}

  /** The ends do not trust each other. Trying again does not help. */
  final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    public RejectedException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** Runs the client's side of the handshake, on the cluster node. */
  Streams connect(Socket socket) throws IOException;

  /** Runs the server's side of the handshake, on the remote node. */
  Streams accept(Socket socket) throws IOException;
}
