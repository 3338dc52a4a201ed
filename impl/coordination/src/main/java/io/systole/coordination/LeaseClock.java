package io.systole.coordination;

import io.systole.coordination.store.Store;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the expired leases. It ends none: a command does that, on all replicas alike. A lease's
 * time counts from when this clock first sees its renewal, which is later than for its holder.
 */
final class LeaseClock {
  private final Map<LeaseRecord, Duration> seen = new LinkedHashMap<>();
  private final Set<LeaseRecord> orphaned = new HashSet<>();

  /** No holder could renew for a while, so each has its whole time again. */
  void restart() {
    seen.clear();
  }

  /** The holders on a node are off. */
  void fenced(NodeName node, Store store) {
    store.leases().values().stream()
        .filter(lease -> lease.getNode().equals(node.value()))
        .forEach(orphaned::add);
  }

  /**
   * The leases that should end.
   *
   * @param leading whether this node reports those whose time is over. One node is enough for that
   */
  List<LeaseRecord> due(Store store, Duration now, boolean leading) {
    Predicate<LeaseRecord> replaced = lease -> !lease.equals(store.leases().get(lease.getId()));
    seen.keySet().removeIf(replaced);
    orphaned.removeIf(replaced);
    store.leases().values().forEach(lease -> seen.putIfAbsent(lease, now));
    return seen.keySet().stream()
        .filter(lease -> orphaned.contains(lease) || (leading && left(lease, now).isNegative()))
        .toList();
  }

  Duration left(LeaseRecord lease, Duration now) {
    return seen.getOrDefault(lease, now).plusSeconds(lease.getSeconds()).minus(now);
  }
}
