package io.systole.scheduler.state;

import io.systole.cib.FailCountKey;
import io.systole.cib.values.Score;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How often each resource failed where, and whether that still counts (Pacemaker Explained,
 * "Failure handling").
 */
public final class FailureHistory {

  private final Map<Node, FailCounts> byNode = new LinkedHashMap<>();
  private final Set<Resource> unforgotten = new LinkedHashSet<>();
  private final long now;
  final FailureAges ages;

  FailureHistory(long now, FailureAges ages) {
    this.now = now;
    this.ages = ages;
  }

  public boolean anyOn(Node node) {
    return !of(node).isEmpty();
  }

  /** The fail count; 0 if the last failure is older than the resource's failure timeout. */
  public int effective(Resource resource, Node node) {
    return effective(resource, node, null);
  }

  /**
   * The fail count, unless it has expired.
   *
   * @param entry the history entry that is being evaluated; null for the node's whole history
   */
  int effective(Resource resource, Node node, @Nullable HistoryEntry entry) {
    int count = total(resource, node, entry);
    long timeout = timeoutSeconds(resource);
    FailCounts.Tally tally = of(node).of(resource);
    // A failure without a time cannot expire.
    return timeout > 0 && tally.last() > 0 && tally.age() > timeout ? 0 : count;
  }

  /** The fail count, expired or not. Also turns expiry off if {@code on-fail=block} applies. */
  int total(Resource resource, Node node, @Nullable HistoryEntry entry) {
    int count = of(node).of(resource).count();
    if (count > 0 && timeoutSeconds(resource) > 0 && blocks(resource, node, entry)) {
      unforgotten.add(resource);
    }
    return count;
  }

  /** How often a resource failed on a node, including expired failures. */
  public int remembered(Resource resource, Node node) {
    return of(node).of(resource).count();
  }

  /** How often one operation failed on a node, including expired failures. */
  public int ofOperation(Resource resource, Node node, String task, long interval) {
    FailCountKey key = FailCountKey.of(resource.nameOnNodes(), task, interval);
    return Score.parse(node.attributes.getOrDefault(key.countAttribute(), "0"), 0);
  }

  /** When a resource last failed on a node, in seconds since the epoch, or 0. */
  public long last(Resource resource, Node node) {
    return of(node).of(resource).last();
  }

  /** When the resource last failed on the node, by the scheduler's clock; 0 if unknown. */
  long lastByOwnClock(Resource resource, Node node) {
    FailCounts.Tally tally = of(node).of(resource);
    return tally.last() > 0 ? now - tally.age() : 0;
  }

  /** The age in seconds of a node's failure. {@code date} is its time by that node's clock. */
  long age(Node node, long date) {
    return ages.seconds(node, date, now);
  }

  /** After how many seconds a failure is forgotten; 0 if never. */
  long timeoutSeconds(Resource resource) {
    return unforgotten.contains(resource) ? 0 : resource.failureTimeoutSeconds();
  }

  /** Whether an operation with {@code on-fail=block} has failed. Such a failure never expires. */
  private static boolean blocks(Resource resource, Node node, @Nullable HistoryEntry entry) {
    for (Operation operation : resource.operations) {
      if (!operation.xml().attribute("on-fail", "").equals("block")) {
        continue;
      }
      if (entry != null && failed(operation, resource, entry)) {
        return true;
      }
      ResourceStatus.History history = resource.status.histories.get(node);
      if (entry == null
          && history != null
          && history.entries().stream().anyMatch(e -> failed(operation, resource, e))) {
        return true;
      }
    }
    return false;
  }

  private static boolean failed(Operation operation, Resource resource, HistoryEntry entry) {
    if (!operation.is(entry.operation(), entry.intervalMillis())) {
      return false;
    }
    String name = resource.status.historyName.isEmpty() ? resource.id : resource.status.historyName;
    boolean own = entry.id().equals(name + "_" + entry.operation() + "_" + entry.intervalMillis());
    return entry.isLastFailure() || (own && entry.rc() != entry.targetRc());
  }

  private FailCounts of(Node node) {
    return byNode.computeIfAbsent(node, _ -> new FailCounts(node, date -> age(node, date)));
  }
}
