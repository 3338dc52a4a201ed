package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.ipc.IpcException;
import java.nio.file.Path;

/** Turns a failed request to a daemon into an {@code AdminException} of the right kind. */
final class IpcFailures {

  private IpcFailures() {}

  static AdminException explained(String role, Path socket, IpcException e) {
    return switch (e.kind()) {
      case ABSENT ->
          new AdminException(
              Kind.UNAVAILABLE,
              "the " + role + " of this node does not run: nobody listens at " + socket,
              "Start the node with 'systole node start', or name another with --config.");
      case TIMED_OUT ->
          new AdminException(
              Kind.TIMEOUT, "the " + role + ": " + e.error().reason(), e.error().remedy());
      case CLOSED ->
          new AdminException(
              Kind.DISCONNECTED, "the " + role + ": " + e.error().reason(), e.error().remedy());
      case FAILED ->
          new AdminException(code(e.error().code()), e.error().reason(), e.error().remedy());
      case REFUSED ->
          new AdminException(
              e.error().code().equals("permission-denied") ? Kind.NOT_ALLOWED : Kind.UNAVAILABLE,
              e.error().reason(),
              e.error().remedy());
      case BUSY, MALFORMED, UNUSABLE ->
          new AdminException(Kind.UNAVAILABLE, e.error().reason(), e.error().remedy());
    };
  }

  private static Kind code(String error) {
    if (error.equals("no-quorum") || error.equals(ChangeSender.AWAITS_FENCING)) {
      return Kind.NO_QUORUM;
    }
    return error.startsWith("no-such-") ? Kind.NO_SUCH : CibRefusalMapper.kind(error);
  }
}
