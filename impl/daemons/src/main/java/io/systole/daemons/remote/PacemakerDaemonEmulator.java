package io.systole.daemons.remote;

import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.Optional;

/** Emulates one daemon for one tool on a remote node. */
@FunctionalInterface
interface PacemakerDaemonEmulator {
  /**
   * Answers a request. It may block.
   *
   * @throws IpcException to disconnect the tool, where its protocol has no other way to refuse
   */
  void requested(TunnelSession session, TunnelMessage request, Element body) throws IpcException;

  /** Translates a daemon's event for the tool. Returns empty if the tool does not receive it. */
  default Optional<Element> event(Element body) {
    return Optional.empty();
  }

  static IpcException refused(String reason, String remedy) {
    return new IpcException(IpcException.Kind.REFUSED, new IpcError("bad-request", reason, remedy));
  }

  static IpcException unsupported(String request) {
    return new IpcException(
        IpcException.Kind.REFUSED,
        new IpcError(
            "unknown-request",
            "'" + request + "' is not served for remote nodes",
            "run the command on a cluster node"));
  }
}
