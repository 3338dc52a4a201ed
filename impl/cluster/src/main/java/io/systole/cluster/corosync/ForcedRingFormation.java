package io.systole.cluster.corosync;

import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Makes Corosync form a ring without waiting for its timeouts (ADR 51). To form a ring, the nodes
 * exchange join messages in a phase called gather.
 *
 * <p>This class writes Corosync's key {@code runtime.force_gather} twice. The first write begins a
 * gather, and is allowed only while no gather is running. After the second write, Corosync excludes
 * each node that has sent no join message. So this class first waits for the join messages of all
 * live nodes.
 */
final class ForcedRingFormation {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  /** Corosync reports no change of its statistics, so they are polled. */
  private static final Duration POLL = Duration.ofMillis(10);

  private final CorosyncMapConnection settings;
  private final TotemStatistics statistics;
  private final BooleanSupplier sameRing;
  private final long deadlineNanos;

  private ForcedRingFormation(
      CorosyncMapConnection settings, TotemStatistics statistics, BooleanSupplier sameRing)
      throws CorosyncException {
    this.settings = settings;
    this.statistics = statistics;
    this.sameRing = sameRing;
    // Finish within half the token timeout. After a stall that long, Corosync counts join messages
    // but discards them. This class reads those counts, and would wrongly assume that a node
    // joined.
    this.deadlineNanos =
        System.nanoTime() + Math.min(LIMIT.toNanos(), nanos(settings, "token") / 2);
  }

  /**
   * Tries once to make Corosync form a ring without the lost nodes. It runs on the caller's thread.
   *
   * @param peers the other nodes of the ring, including the lost nodes
   * @param sameRing checks whether the ring of {@code peers} is still the current ring
   * @throws CorosyncException if the attempt fails. Corosync then waits for its usual timeouts
   */
  static void run(Set<NodeName> peers, Set<NodeName> lost, BooleanSupplier sameRing)
      throws CorosyncException {
    try (Arena arena = Arena.ofConfined();
        CorosyncMapConnection settings = CorosyncMapConnection.settings(arena);
        CorosyncMapConnection counters = CorosyncMapConnection.statistics(arena)) {
      if (settings.has("quorum.device.model")) {
        throw new CorosyncException("the cluster has a quorum device");
      }
      if (!lost.containsAll(peers) && !ConsensusTimeoutSetter.isInForce(settings)) {
        throw new CorosyncException("the consensus time is too short for a slow node");
      }
      Map<Integer, NodeName> ids = Maps.filterValues(settings.readNodes(), peers::contains);
      if (ids.size() != peers.size()) {
        throw new CorosyncException("Corosync's nodelist lacks one of " + peers);
      }
      ForcedRingFormation gather =
          new ForcedRingFormation(settings, new TotemStatistics(counters, ids), sameRing);
      gather.begin();
      gather.end(lost);
    }
  }

  /** Makes Corosync begin to form a ring, unless its statistics show that it has begun already. */
  private void begin() throws CorosyncException {
    long sent = statistics.joinsSent();
    long remainingNanos = nanos(settings, "join") * 3 / 2;
    while (statistics.joinsSent() == sent) {
      if (remainingNanos <= 0) {
        force();
        return;
      }
      long before = System.nanoTime();
      pause();
      // This loop gives Corosync some time to begin a new ring by itself. An overlong sleep means
      // that the whole node stalled, including Corosync. So count at most one poll interval.
      remainingNanos -= Math.min(POLL.toNanos(), System.nanoTime() - before);
    }
  }

  private void end(Set<NodeName> lost) throws CorosyncException {
    TotemCounters earlier = statistics.read();
    while (true) {
      pause();
      TotemCounters now = statistics.read();
      Optional<TotemCounters.Obstacle> obstacle = now.obstacleSince(earlier, lost);
      if (obstacle.isEmpty()) {
        force();
        return;
      }
      earlier =
          switch (obstacle.get()) {
            case RING_CHANGED -> throw ringChanged();
            case TARGET_ANSWERS ->
                throw new CorosyncException(
                    "Corosync receives packets from a node that counts as off");
            case JOIN_MISSING -> now.disturbances() == earlier.disturbances() ? earlier : now;
          };
    }
  }

  private void force() throws CorosyncException {
    requireCurrent();
    settings.set("runtime.force_gather", "yes");
  }

  private void pause() throws CorosyncException {
    requireCurrent();
    LockSupport.parkNanos(POLL.toNanos());
  }

  private void requireCurrent() throws CorosyncException {
    if (!sameRing.getAsBoolean()) {
      throw ringChanged();
    }
    if (System.nanoTime() - deadlineNanos > 0) {
      throw new CorosyncException("not all other nodes have answered Corosync in time");
    }
  }

  private static CorosyncException ringChanged() {
    return new CorosyncException("Corosync has formed another ring");
  }

  private static long nanos(CorosyncMapConnection settings, String timeout)
      throws CorosyncException {
    return Duration.ofMillis(settings.number("runtime.config.totem." + timeout)).toNanos();
  }
}
