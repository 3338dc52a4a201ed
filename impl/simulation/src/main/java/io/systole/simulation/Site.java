package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.agents.AgentCall;
import io.systole.agents.FenceCall;
import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The settings that decide how a cluster outlasts the loss of nodes.
 *
 * @param fencingTakes until a switch acts
 * @param doubtful whether a priority delay and an unmanaged resource rule out an early fencing
 */
record Site(Quorum quorum, int nodes, Fencing fencing, Duration fencingTakes, boolean doubtful) {

  /** The ways in which a part gets to run resources. */
  enum Quorum {
    /** A majority, or {@code two_node} while two nodes are listed. Nodes are added and removed. */
    PLAIN,
    TWO_NODE,
    DEVICE,
    TIE_BREAKER,
    LAST_MAN_STANDING,
    /** The administrator lowers the expected votes, and leaves the fencing to the cluster. */
    LOWERED,
    IGNORED
  }

  enum Fencing {
    BEFORE_CHANGES,
    AFTER_CHANGES,
    DISABLED
  }

  /** Consecutive seeds have each kind of quorum in turn. */
  static Site drawn(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Quorum quorum = Quorum.values()[Math.floorMod(seed, Quorum.values().length)];
    int nodes =
        switch (quorum) {
          case TWO_NODE -> 2;
          case DEVICE, TIE_BREAKER -> random.nextInt(3) == 0 ? 2 : 4;
          case PLAIN, LAST_MAN_STANDING, LOWERED -> random.nextInt(3, 6);
          case IGNORED -> random.nextInt(2, 6);
        };
    return new Site(
        quorum,
        nodes,
        Fencing.values()[Math.max(0, random.nextInt(-2, Fencing.values().length))],
        Duration.ofSeconds(random.nextBoolean() ? 2 : random.nextInt(30, 120)),
        random.nextBoolean());
  }

  /** Whether these settings alone allow terms that can conflict with those of other nodes. */
  boolean allowsBranches() {
    return fencing != Fencing.BEFORE_CHANGES
        || quorum == Quorum.LAST_MAN_STANDING
        || quorum == Quorum.LOWERED
        || quorum == Quorum.IGNORED;
  }

  /** Without fencing, a resource may run twice. */
  Workload workload(List<NodeName> names) {
    return new Workload(
        cib(names),
        fencing == Fencing.DISABLED
            ? ImmutableSortedSet.of()
            : ImmutableSortedSet.of(SimulatedCib.PRIMARY),
        List.of(),
        List.of(),
        new SlowSwitches(fencingTakes));
  }

  private Cib cib(List<NodeName> names) {
    return SimulatedCib.ofDatabase(
        names,
        doubtful,
        "dc-deadtime",
        "5s",
        "fencing-timeout",
        "300s",
        "fencing-hold-limit",
        "0",
        "fencing-enabled",
        Boolean.toString(fencing != Fencing.DISABLED),
        "changes-before-fencing",
        Boolean.toString(fencing == Fencing.AFTER_CHANGES),
        "no-quorum-policy",
        quorum == Quorum.IGNORED ? "ignore" : "stop",
        "priority-fencing-delay",
        doubtful ? "5s" : "0");
  }

  private record SlowSwitches(Duration takes) implements AgentScript {

    @Override
    public ResourceActions.Run begin(ResourceActions actions, NodeName host, AgentCall call) {
      return actions.begin(call);
    }

    @Override
    public Optional<Duration> fence(NodeName by, FenceCall call) {
      return Optional.of(takes);
    }
  }
}
