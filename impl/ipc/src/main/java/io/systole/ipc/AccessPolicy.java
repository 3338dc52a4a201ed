package io.systole.ipc;

import io.systole.posix.GroupMembershipCache;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The users that may connect to a server: root, the server's own user, and one group's members. */
public record AccessPolicy(String owner, Optional<String> group) {

  private static final Logger LOG = Logger.getLogger(AccessPolicy.class.getName());

  private static final String ROOT = "root";

  /** Admits only root and the user of this process. */
  public static AccessPolicy ownerAndRoot() {
    return new AccessPolicy(System.getProperty("user.name"), Optional.empty());
  }

  /**
   * Admits root, the user of this process, and the members of {@code group}.
   *
   * @throws IpcException if there is no such group
   */
  public static AccessPolicy withGroup(String group) throws IpcException {
    try {
      // Check that the group exists. Use the JDK, because a native call would slow down the start
      // of each daemon (ADR 21).
      var _ =
          FileSystems.getDefault()
              .getUserPrincipalLookupService()
              .lookupPrincipalByGroupName(group);
    } catch (IOException e) {
      throw new IpcException(
          IpcException.Kind.UNUSABLE,
          new IpcError(
              "no-such-group",
              "there is no group '" + group + "' on this machine",
              "create it (groupadd --system " + group + ") or correct the configuration"),
          e);
    }
    // Start the thread that looks up users' groups now, before the first client connects.
    GroupMembershipCache _ = GroupMembershipCache.system();
    return new AccessPolicy(System.getProperty("user.name"), Optional.of(group));
  }

  /**
   * Whether {@code peer} may connect. Group memberships are cached only briefly, so that a new
   * member of the group need not wait for a restart.
   */
  public boolean allows(Credentials peer) {
    return peer.user().equals(ROOT)
        || peer.user().equals(owner)
        || (group.isPresent()
            && (group.get().equals(peer.group()) || isMember(peer.user(), group.get())));
  }

  private static boolean isMember(String user, String group) {
    return switch (GroupMembershipCache.system().of(user)) {
      case GroupMembershipCache.Groups.Known known -> known.names().contains(group);
      case GroupMembershipCache.Groups.Unknown unknown -> {
        LOG.log(
            Level.WARNING, "the user {0} is refused: {1}", new Object[] {user, unknown.reason()});
        yield false;
      }
    };
  }
}
