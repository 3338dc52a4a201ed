package io.systole.ipc;

/**
 * Handles the clients of a server. The methods run on each connection's thread, concurrently for
 * different clients, and should return quickly. While a method blocks, nothing more is read from
 * its client, but other clients are served.
 */
public interface ServerHandler {

  void requested(IpcRequest request);

  /** The peer's connection has ended. Called once for each peer, after its last request. */
  default void closed(ConnectedClient peer) {}
}
