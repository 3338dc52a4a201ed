package io.systole.coordination;

import io.systole.coordination.store.Store;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the expired leases. A command in the log then ends them on all replicas. The server starts
 * timing a lease later than the client does, so the lease never ends before the client expects. The
 * search visits only the leases that have changed or expired.
 */
final class LeaseClock {
  /** Timers of ended leases are purged when they outnumber the live leases by more than this. */
  private static final int MAX_ENDED = 1024;

  private final Map<Long, Deadline> byId = new HashMap<>();
  private final NavigableSet<Deadline> byTime =
      new TreeSet<>(
          Comparator.comparing(Deadline::at).thenComparingLong(one -> one.lease().getId()));

  /** The leases reported as expired but not yet removed from the store. Their renewals fail. */
  private final Set<LeaseRecord> expired = new HashSet<>();

  private final Set<LeaseRecord> orphaned = new LinkedHashSet<>();
  private long seenStamp = -1;
  private long seenEpoch;

  private record Deadline(LeaseRecord lease, Duration at) {}

  /** Restarts the timers of all leases, after a period in which no holder could renew. */
  void restart() {
    byId.clear();
    byTime.clear();
    expired.clear();
    seenStamp = -1;
  }

  /** Makes the leases of a fenced node's clients due to end, because those clients are dead. */
  void fenced(NodeName node, Store store) {
    store.leases().values().stream()
        .filter(lease -> lease.getNode().equals(node.value()))
        .forEach(orphaned::add);
  }

  /**
   * Restarts a lease's timer, without a log entry. Use this method only if the client is still on
   * the same node. Moving a lease to another node changes the store, and so needs a log entry.
   *
   * @param lease the lease as the store has it now
   * @return false if the lease has ended, because it expired or the client's node was fenced
   */
  boolean renewed(LeaseRecord lease, Duration now) {
    if (expired.contains(lease) || orphaned.contains(lease)) {
      return false;
    }
    start(lease, now);
    return true;
  }

  /**
   * The leases that should end: those of fenced nodes, and those that have timed out.
   *
   * @param leading whether this node leads; only the leader reports timeouts, as one node suffices
   */
  List<LeaseRecord> due(Store store, Duration now, boolean leading) {
    follow(store, now);
    Predicate<LeaseRecord> replaced = lease -> !lease.equals(store.leases().get(lease.getId()));
    orphaned.removeIf(replaced);
    expired.removeIf(replaced);
    if (byId.size() > 2 * store.leases().size() + MAX_ENDED) {
      byTime.stream().filter(one -> replaced.test(one.lease)).toList().forEach(this::drop);
    }
    Set<LeaseRecord> due = new LinkedHashSet<>(orphaned);
    if (leading) {
      for (Deadline over : byTime.stream().takeWhile(one -> one.at.compareTo(now) < 0).toList()) {
        if (replaced.test(over.lease)) {
          drop(over);
        } else {
          expired.add(over.lease);
          due.add(over.lease);
        }
      }
    }
    return List.copyOf(due);
  }

  Duration left(LeaseRecord lease, Duration now) {
    return deadline(lease).map(at -> at.minus(now)).orElse(Duration.ofSeconds(lease.getSeconds()));
  }

  private void follow(Store store, Duration now) {
    if (store.epoch() != seenEpoch) {
      restart();
      seenEpoch = store.epoch();
    }
    for (LeaseRecord lease : store.leaseTable().stampedAfter(seenStamp)) {
      seenStamp = lease.getStamp();
      if (deadline(lease).isEmpty()) {
        start(lease, now);
      }
    }
  }

  private Optional<Duration> deadline(LeaseRecord lease) {
    return Optional.ofNullable(byId.get(lease.getId()))
        .filter(known -> known.lease.equals(lease))
        .map(Deadline::at);
  }

  private void start(LeaseRecord lease, Duration now) {
    Deadline next = new Deadline(lease, now.plusSeconds(lease.getSeconds()));
    Optional.ofNullable(byId.put(lease.getId(), next)).ifPresent(byTime::remove);
    byTime.add(next);
  }

  private void drop(Deadline ended) {
    byId.remove(ended.lease.getId());
    byTime.remove(ended);
  }
}
