package io.systole.daemons.runtime;

import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcRequest;

/**
 * One of a node's daemons. All methods but {@link #prepare} are called on the role's event loop,
 * and must not block.
 */
public interface Role {

  /** The name in {@code systoled ROLE}, which is also the name of the role's socket. */
  String name();

  /**
   * Starts the role. Its socket is open already, and requests are delivered after this call.
   *
   * @throws RoleException if the role can't work; the process ends with the reason
   */
  void start(RoleContext context) throws RoleException;

  /**
   * Does the slow look-ups that {@link #requested} will need. Called on the thread of the client's
   * connection, so only that client waits.
   */
  default void prepare(IpcRequest request) {}

  /** Handles a client's request, except {@code <ping/>}, which {@code RoleRunner} answers. */
  void requested(IpcRequest request);

  /** Called when a client has disconnected. */
  default void closed(ConnectedClient peer) {}

  /**
   * Stops the role, and releases what it holds outside its process. Clients still receive the
   * messages already sent.
   */
  void stop();
}
