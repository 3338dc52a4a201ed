package io.systole.node.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How cluster nodes and remote nodes authenticate each other ({@code <remote-nodes>}).
 *
 * @param keyFile the file of the shared key, which is used if there are no certificates
 */
public record RemoteNodeTrust(Path keyFile, Optional<NodeConfiguration.Certificates> certificates) {
  static final RemoteNodeTrust DEFAULT =
      new RemoteNodeTrust(DefaultConfiguration.REMOTE_KEY, Optional.empty());

  static RemoteNodeTrust read(ConfigurationElement root) throws ConfigurationException {
    Optional<ConfigurationElement> found = root.child("remote-nodes");
    if (found.isEmpty()) {
      return DEFAULT;
    }
    ConfigurationElement given = found.get();
    given.allowAttributes("key-file", "certificate", "key", "ca");
    given.allowChildren();
    return new RemoteNodeTrust(
        given.path("key-file").orElse(DEFAULT.keyFile), ConfigurationReader.certificates(given));
  }
}
