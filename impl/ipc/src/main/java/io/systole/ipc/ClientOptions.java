package io.systole.ipc;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How a client connects.
 *
 * @param role the name under which the client introduces itself
 * @param connectTimeout the longest wait for the server to accept the client
 * @param requestTimeout the longest wait for the reply to a blocking request
 * @param compressed whether to compress messages if the server can; on one machine that costs more
 *     than it saves (docs/reference/ipc.md)
 * @param user the user whose rights apply in place of the rights of this process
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

  public ClientOptions withCompression() {
    return new ClientOptions(socket, role, build, connectTimeout, requestTimeout, true, user);
  }

  /** Options for acting as another user, which only root and the server's user may do. */
  public ClientOptions onBehalfOf(String other) {
    return new ClientOptions(
        socket, role, build, connectTimeout, requestTimeout, compressed, Optional.of(other));
  }

  PayloadCodec codec() {
    return compressed ? PayloadCodec.ZSTANDARD : PayloadCodec.NONE;
  }
}
