package io.systole.scheduler.state;

import io.systole.cib.FailCountKey;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/** How often resources failed on a node, from the node's attributes. */
final class FailCounts {

  private final Map<String, Tally> exact = new LinkedHashMap<>();
  private final Map<String, Tally> stripped = new LinkedHashMap<>();

  /**
   * The recorded failures of a resource.
   *
   * @param count the fail count; may be infinite
   * @param last the latest date, in seconds since the epoch; 0 if unknown
   * @param age the age of the latest failure, in seconds
   */
  record Tally(int count, long last, long age) {
    static final Tally NONE = new Tally(0, 0, Long.MAX_VALUE);

    Tally plus(Tally other) {
      return new Tally(
          Score.add(count, other.count), Math.max(last, other.last), Math.min(age, other.age));
    }
  }

  /**
   * Reads a node's fail counts. {@code ageOfDate} converts a failure's date to an age in seconds.
   */
  FailCounts(Node node, LongUnaryOperator ageOfDate) {
    node.attributes.forEach((name, value) -> {
      FailCountKey.ofCount(name)
          .ifPresent(key -> add(key, new Tally(Score.parse(value, 0), 0, Tally.NONE.age())));
      FailCountKey.ofTime(name)
          .ifPresent(key -> {
            long date = Values.leadingNumber(value).orElse(0);
            add(key, new Tally(0, date, date > 0 ? ageOfDate.applyAsLong(date) : Tally.NONE.age()));
          });
    });
  }

  private void add(FailCountKey key, Tally more) {
    put(exact, key.resource(), more);
    put(stripped, key.resource().replaceFirst(":\\d+$", ""), more);
  }

  private static void put(Map<String, Tally> into, String name, Tally more) {
    into.put(name, into.getOrDefault(name, Tally.NONE).plus(more));
  }

  /** The failures of a resource; those of an anonymous clone's instances count together. */
  Tally of(Resource resource) {
    boolean unique = resource.uniqueInstance() && resource.instance() >= 0;
    return unique
        ? exact.getOrDefault(resource.id, Tally.NONE)
        : stripped.getOrDefault(resource.configId, Tally.NONE);
  }

  boolean isEmpty() {
    return exact.isEmpty();
  }
}
