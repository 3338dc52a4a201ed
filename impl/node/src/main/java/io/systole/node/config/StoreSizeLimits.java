package io.systole.node.config;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * The limits of the store for applications, from {@code <coordination>} in {@code systole.xml}.
 *
 * @param maxBytes the maximum total size of keys and leases
 * @param history how long an old revision stays readable, unless a client compacts it earlier
 * @param applications maps key prefixes to quotas in bytes. The value 0 means no quota: these
 *     prefixes share the space that the quotas leave free
 */
public record StoreSizeLimits(
    long maxBytes, Duration history, ImmutableSortedMap<String, Long> applications) {
  /** The store's default size limit. {@code systoled} chooses a heap that fits this size. */
  private static final int DEFAULT_MEBIBYTES = 256;

  private static final int MAX_MEBIBYTES = 2048;
  private static final Duration DEFAULT_HISTORY = Duration.ofHours(1);

  /** Reads the limits. Key prefixes without a configured quota share the remaining space. */
  static StoreSizeLimits read(ConfigurationElement given, Collection<String> userPrefixes)
      throws ConfigurationException {
    long maxBytes = bytes(given, DEFAULT_MEBIBYTES);
    Map<String, Long> applications = new TreeMap<>();
    userPrefixes.stream().filter(one -> !one.isEmpty()).forEach(one -> applications.put(one, 0L));
    for (ConfigurationElement one : given.children("application")) {
      one.allowAttributes("prefix", "mebibytes");
      one.allowChildren();
      applications.put(one.needed("prefix"), one.has("mebibytes") ? bytes(one, 0) : 0);
    }
    long own = applications.values().stream().mapToLong(Long::longValue).sum();
    if (own > maxBytes) {
      throw given.wrong("mebibytes", "at least " + (own >> 20) + ", the sum of its applications");
    }
    return new StoreSizeLimits(
        maxBytes,
        given.duration("history", DEFAULT_HISTORY),
        ImmutableSortedMap.copyOf(applications));
  }

  private static long bytes(ConfigurationElement element, int otherwise)
      throws ConfigurationException {
    int size = element.number("mebibytes", otherwise);
    if (size < 1 || size > MAX_MEBIBYTES) {
      throw element.wrong("mebibytes", "1 to " + MAX_MEBIBYTES);
    }
    return (long) size << 20;
  }
}
