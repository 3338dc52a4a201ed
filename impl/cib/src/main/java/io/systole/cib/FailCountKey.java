package io.systole.cib;

import java.util.Optional;

/**
 * Identifies a fail count: a resource and one of its operations. Each fail count has two transient
 * node attributes, {@code fail-count-RSC#OP_INTERVAL} and {@code last-failure-RSC#OP_INTERVAL}
 * (Pacemaker Explained, "Handling Resource Failure").
 *
 * @param resource the id of the resource, which may have the number of a clone's instance
 * @param operation name and interval in milliseconds, as in {@code monitor_10000}; empty in the
 *     attributes of old versions, which count all operations together
 */
public record FailCountKey(String resource, String operation) {

  private static final String COUNT = "fail-count-";
  private static final String TIME = "last-failure-";

  public static FailCountKey of(String resource, String operation, long intervalMillis) {
    return new FailCountKey(resource, operation + "_" + intervalMillis);
  }

  /** Parses the name of a {@code fail-count-} attribute; empty for any other name. */
  public static Optional<FailCountKey> ofCount(String attribute) {
    return parse(attribute, COUNT);
  }

  /** Parses the name of a {@code last-failure-} attribute; empty for any other name. */
  public static Optional<FailCountKey> ofTime(String attribute) {
    return parse(attribute, TIME);
  }

  /** Whether an attribute is a fail count or failure time of the resource. */
  public static boolean isAbout(String attribute, String resource) {
    return ofCount(attribute)
        .or(() -> ofTime(attribute))
        .filter(key -> key.resource.equals(resource))
        .isPresent();
  }

  private static Optional<FailCountKey> parse(String attribute, String prefix) {
    if (!attribute.startsWith(prefix)) {
      return Optional.empty();
    }
    int hash = attribute.indexOf('#', prefix.length());
    return Optional.of(
        hash < 0
            ? new FailCountKey(attribute.substring(prefix.length()), "")
            : new FailCountKey(
                attribute.substring(prefix.length(), hash), attribute.substring(hash + 1)));
  }

  public String countAttribute() {
    return COUNT + this;
  }

  /** The name of the attribute that holds the time of the last failure, in seconds since 1970. */
  public String timeAttribute() {
    return TIME + this;
  }

  @Override
  public String toString() {
    return operation.isEmpty() ? resource : resource + "#" + operation;
  }
}
