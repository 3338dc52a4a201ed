package io.systole.daemons.runtime;

import io.systole.ipc.IpcRequest;
import io.systole.ipc.Peer;

/**
 * One of a node's daemons. All methods but {@link #prepare} are called on the role's event loop,
 * and none of them waits for anything that takes time.
 */
public interface Role {

  /** As in {@code systoled ROLE}; also the name of its socket. */
  String name();

  /**
   * Begins. The role's socket is there already, and what clients ask comes after this.
   *
   * @throws RoleException if the role can't work; the process ends with the reason
   */
  void start(RoleContext context) throws RoleException;

  /**
   * Finds out what {@link #requested} will need and what may take time. Called on the thread of the
   * client's connection, which waits; other clients do not.
   */
  default void prepare(IpcRequest request) {}

  /** A client asks. {@code <ping/>} is answered before it comes here. */
  void requested(IpcRequest request);

  /** A client has gone. */
  default void closed(Peer peer) {}

  /**
   * Stops the role, and releases what it holds outside its process. Clients still receive the
   * messages already sent.
   */
  void stop();
}
