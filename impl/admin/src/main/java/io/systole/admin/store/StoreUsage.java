package io.systole.admin.store;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.xml.Element;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The applications and leases that use the store. The record names keys, so users with access lists
 * may not read it.
 *
 * @param applications the 64 largest applications
 * @param leases the 64 shortest leases that hold keys. Leases with the same duration and the same
 *     key folder, such as "a/b/", are listed once
 */
public record StoreUsage(ImmutableList<Application> applications, ImmutableList<Held> leases) {
  /**
   * The space that one application uses. An application is the set of keys with one prefix.
   *
   * @param prefix such as {@code backup/}; empty for the keys that belong to no application
   * @param maxBytes the application's own quota, or 0 if it shares the remaining space
   */
  public record Application(String prefix, long bytes, long maxBytes, long historyBytes) {}

  /** A lease, given by the first key that it holds and by its duration. */
  public record Held(String key, long seconds) {}

  public static StoreUsage of(ClusterClient client) throws AdminException {
    Element usage = client.store(Element.of("store-usage"));
    return new StoreUsage(
        usage.children("application").stream()
            .map(one ->
                new Application(
                    text(one, "prefix"),
                    StoreStatus.number(one, "bytes"),
                    StoreStatus.number(one, "max-bytes"),
                    StoreStatus.number(one, "history-bytes")))
            .collect(ImmutableList.toImmutableList()),
        usage.children("held").stream()
            .map(one -> new Held(text(one, "key"), StoreStatus.number(one, "seconds")))
            .collect(ImmutableList.toImmutableList()));
  }

  /** The value of a key, as text. */
  public static Optional<String> value(ClusterClient client, String key) throws AdminException {
    String encoded = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    return client
        .store(Element.of("get", "key", encoded))
        .child("entry")
        .map(entry -> text(entry, "value"));
  }

  private static String text(Element element, String name) {
    return new String(
        Base64.getDecoder().decode(element.attribute(name, "")), StandardCharsets.UTF_8);
  }
}
