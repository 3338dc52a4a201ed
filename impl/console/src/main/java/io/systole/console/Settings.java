package io.systole.console;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import io.systole.admin.AdminException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings with which a console starts.
 *
 * @param configuration the configuration file of the node
 * @param file a saved CIB to show in place of the cluster
 * @param names further host names under which browsers reach the console
 * @param certificate the folder of the certificate and its key, if not the default
 */
public record Settings(
    Path configuration,
    Optional<Path> file,
    HostAndPort listen,
    ImmutableList<String> names,
    Optional<Path> certificate) {

  public static final int PORT = 7631;

  /** Parses {@code ADDRESS[:PORT]}. The default is the loopback address. */
  public static HostAndPort listen(Optional<String> text) throws AdminException {
    try {
      return HostAndPort.fromString(text.orElse("127.0.0.1")).withDefaultPort(PORT);
    } catch (IllegalArgumentException e) {
      throw AdminException.usage(
          "'" + text.orElse("") + "' is no address", "Write ADDRESS or ADDRESS:PORT.");
    }
  }
}
