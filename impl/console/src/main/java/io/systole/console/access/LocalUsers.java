package io.systole.console.access;

import io.systole.ipc.AccessPolicy;
import io.systole.posix.Accounts;
import io.systole.posix.GroupMembershipCache;
import io.systole.posix.PosixException;
import java.io.IOException;
import java.util.Optional;

/** The users of this machine who may use the daemons. */
@FunctionalInterface
public interface LocalUsers {

  /**
   * Returns a user's uid, as text. Empty if the user does not exist or may not use the daemons.
   *
   * @throws IOException if the system does not answer
   */
  Optional<String> uid(String name) throws IOException;

  /** Looks users up in the system. Root and the user who runs the console count as uid 0. */
  static LocalUsers of(AccessPolicy access) {
    return name -> {
      if (name.equals("root") || name.equals(access.owner())) {
        return Optional.of("0");
      }
      try {
        return switch (GroupMembershipCache.system().of(name)) {
          case GroupMembershipCache.Groups.Unknown unknown ->
              throw new IOException(unknown.reason());
          case GroupMembershipCache.Groups.Known groups ->
              Accounts.user(name)
                  .filter(_ -> access.group().filter(groups.names()::contains).isPresent())
                  .map(user -> Long.toString(user.id()));
        };
      } catch (PosixException e) {
        throw new IOException(e);
      }
    };
  }
}
