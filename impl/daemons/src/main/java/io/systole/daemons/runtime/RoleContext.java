package io.systole.daemons.runtime;

import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.daemons.access.RequestAuthorizer;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcServer;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/** The environment of a role. Safe to use from any thread. */
public interface RoleContext {

  String role();

  /** The current configuration. Do not cache it, since {@code corosync.conf} can change. */
  NodeConfiguration configuration();

  /** Runs {@code handler} on the loop whenever the engine's nodes, votes or timeouts change. */
  default void onEngineChange(Runnable handler) {}

  /** Reads {@code corosync.conf} at once, for a caller that knows of a change. Blocks. */
  default void rereadEngine() {}

  EventLoop loop();

  Logger log();

  /** The build id of the running program. Builds that differ in anything have different ids. */
  String build();

  /** A number that differs between any two runs of this role on this node. It is not ordered. */
  long incarnation();

  /** The folder of the runtime image that this process was started from; empty in a test's JVM. */
  Optional<Path> image();

  /** Opens a connection to the engine, which the caller closes. May block. */
  ClusterEngine openEngine() throws EngineException;

  /** Ends this process, with all its roles, after an error from which no role can recover. */
  void fatal(Throwable cause);

  /** The IPC server of the named role; empty unless that role runs in this process. */
  default Optional<IpcServer> neighbour(String role) {
    return Optional.empty();
  }

  default Platform platform() {
    return new LinuxPlatform(this);
  }

  default NodeName node() {
    return configuration().node();
  }

  /** The socket on which the named role listens on this node. */
  default Path socket(String role) {
    return configuration().socket(role);
  }

  /** Returns the object that decides whether a client may send a request to the given role. */
  default RequestAuthorizer gate(String served) {
    return new RequestAuthorizer(served, node(), ClientOptions.of(socket("cib"), role(), build()));
  }
}
