package io.systole.node.config;

import com.google.common.collect.Collections2;
import com.google.common.collect.ImmutableSortedMap;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of the store for applications, from {@code <coordination>} in {@code systole.xml}.
 *
 * @param port the port of the etcd interface; 0 if there is none
 * @param peerPort the port at which the other replicas reach this replica
 * @param accounts the file of passwords; if it is set, every client has to log in
 * @param users the users of the etcd interface, by name
 */
public record CoordinationSettings(
    String address,
    int port,
    int peerPort,
    StoreSizeLimits size,
    Optional<NodeConfiguration.Certificates> certificates,
    Optional<Path> accounts,
    ImmutableSortedMap<String, User> users) {
  private static final int DEFAULT_PEER_PORT = 7632;
  private static final int MAX_PORT = 65_535;

  /**
   * A user of the etcd interface: the element {@code <user>}.
   *
   * @param prefix the prefix of the keys that the user may use
   * @param byCertificate whether the user logs in by certificate, and not by password
   * @param timedLeases whether the user's leases end only by time, and not when their node is
   *     fenced
   */
  public record User(String prefix, boolean byCertificate, boolean timedLeases) {}

  public long maxBytes() {
    return size.maxBytes();
  }

  static Optional<CoordinationSettings> read(ConfigurationElement root)
      throws ConfigurationException {
    Optional<ConfigurationElement> found = root.child("coordination");
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ConfigurationElement given = found.get();
    given.allowAttributes(
        "address",
        "port",
        "peer-port",
        "mebibytes",
        "history",
        "accounts",
        "certificate",
        "key",
        "ca");
    given.allowChildren("user", "application");
    Map<String, User> users = new TreeMap<>();
    for (ConfigurationElement user : given.children("user")) {
      user.allowAttributes("name", "prefix", "login", "leases");
      user.allowChildren();
      users.put(
          user.needed("name"),
          new User(
              user.element().attribute("prefix", ""),
              chooses(user, "login", "password", "certificate"),
              chooses(user, "leases", "fenced", "timed")));
    }
    return Optional.of(
        new CoordinationSettings(
            given.element().attribute("address", "127.0.0.1"),
            given.has("port") ? ConfigurationReader.port(given, 0) : 0,
            peerPort(given),
            StoreSizeLimits.read(given, Collections2.transform(users.values(), User::prefix)),
            ConfigurationReader.certificates(given),
            given.path("accounts"),
            ImmutableSortedMap.copyOf(users)));
  }

  private static int peerPort(ConfigurationElement given) throws ConfigurationException {
    int port = given.number("peer-port", DEFAULT_PEER_PORT);
    if (port < 1 || port > MAX_PORT) {
      throw given.wrong("peer-port", "1 to " + MAX_PORT);
    }
    return port;
  }

  private static boolean chooses(
      ConfigurationElement element, String name, String usual, String other)
      throws ConfigurationException {
    String value = element.element().attribute(name, usual);
    if (!value.equals(usual) && !value.equals(other)) {
      throw element.wrong(name, usual + " or " + other);
    }
    return value.equals(other);
  }
}
