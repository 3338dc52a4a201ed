package io.systole.ipc;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How a client connects.
 *
 * @param socket where the server listens
 * @param role what the client calls itself
 * @param build the client's build id
 * @param connectTimeout until the server has sent its welcome
 * @param requestTimeout until a blocking request is answered
 * @param compressed whether messages are to be compressed if the server can; on one machine that
 *     costs more than it saves (docs/reference/ipc.md)
 * @param user whose rights count in place of those of this process
 */
public record ClientOptions(
    Path socket,
    String role,
    String build,
    Duration connectTimeout,
    Duration requestTimeout,
    boolean compressed,
    Optional<String> user) {

  public static ClientOptions of(Path socket, String role, String build) {
    return new ClientOptions(
        socket,
        role,
        build,
        Duration.ofSeconds(5),
        Duration.ofSeconds(60),
        false,
        Optional.empty());
  }

  public ClientOptions withConnectTimeout(Duration timeout) {
    return new ClientOptions(socket, role, build, timeout, requestTimeout, compressed, user);
  }

  /** The same with compression. */
  public ClientOptions withCompression() {
    return new ClientOptions(socket, role, build, connectTimeout, requestTimeout, true, user);
  }

  /** The same with the rights of another user. Only root and the server's own user may do that. */
  public ClientOptions onBehalfOf(String other) {
    return new ClientOptions(
        socket, role, build, connectTimeout, requestTimeout, compressed, Optional.of(other));
  }

  Codec codec() {
    return compressed ? Codec.ZSTANDARD : Codec.NONE;
  }
}
