package io.systole.node.config;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The element {@code <coordination>} of {@code systole.xml}.
 *
 * @param port of the etcd interface; 0 if there is none
 * @param accounts the file of passwords; with it every client has to log in
 * @param prefixes by user: how the keys begin that he may use
 * @param certified the users who log in by the name in their certificate
 */
public record CoordinationSettings(
    String address,
    int port,
    StoreSize size,
    Optional<NodeConfiguration.Certificates> certificates,
    Optional<Path> accounts,
    ImmutableSortedMap<String, String> prefixes,
    ImmutableSortedSet<String> certified) {
  /** The limit for keys and leases. */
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
        "address", "port", "mebibytes", "history", "accounts", "certificate", "key", "ca");
    given.allowChildren("user", "application");
    Map<String, String> prefixes = new TreeMap<>();
    Map<String, Boolean> certified = new TreeMap<>();
    for (ConfigurationElement user : given.children("user")) {
      user.allowAttributes("name", "prefix", "login");
      user.allowChildren();
      prefixes.put(user.needed("name"), user.element().attribute("prefix", ""));
      certified.put(user.needed("name"), logsInByCertificate(user));
    }
    return Optional.of(
        new CoordinationSettings(
            given.element().attribute("address", "127.0.0.1"),
            given.has("port") ? ConfigurationReader.port(given, 0) : 0,
            StoreSize.read(given, prefixes.values()),
            ConfigurationReader.certificates(given),
            given.path("accounts"),
            ImmutableSortedMap.copyOf(prefixes),
            ImmutableSortedSet.copyOf(Maps.filterValues(certified, yes -> yes).keySet())));
  }

  private static boolean logsInByCertificate(ConfigurationElement user)
      throws ConfigurationException {
    return switch (user.element().attribute("login", "password")) {
      case "password" -> false;
      case "certificate" -> true;
      default -> throw user.wrong("login", "password or certificate");
    };
  }
}
