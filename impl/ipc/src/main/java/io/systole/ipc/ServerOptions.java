package io.systole.ipc;

import java.nio.file.Path;

/**
 * The settings of a server.
 *
 * @param socket the path to listen on; its folder must exist
 * @param role the server's name in logs and errors
 */
public record ServerOptions(
    Path socket,
    String role,
    String build,
    AccessPolicy access,
    IpcLimits limits,
    MessageCheck check) {

  public static ServerOptions of(Path socket, String role, String build) {
    return new ServerOptions(
        socket, role, build, AccessPolicy.ownerAndRoot(), IpcLimits.DEFAULT, MessageCheck.NONE);
  }

  public ServerOptions with(AccessPolicy newAccess) {
    return new ServerOptions(socket, role, build, newAccess, limits, check);
  }

  public ServerOptions with(IpcLimits newLimits) {
    return new ServerOptions(socket, role, build, access, newLimits, check);
  }

  public ServerOptions with(MessageCheck newCheck) {
    return new ServerOptions(socket, role, build, access, limits, newCheck);
  }
}
