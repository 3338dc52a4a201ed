package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.cluster.group.QuorumPolicy;
import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One schedule to be run.
 *
 * @param seed decides every draw
 * @param nodes how many nodes the cluster has; of two, either may act alone once it has had the
 *     other fenced
 * @param theme the kind of the schedule
 * @param calm how long nothing happens at first
 * @param stormy how long faults happen then
 * @param faults what may go wrong
 * @param spared the numbers of the strikes that do not come
 * @param hashed whether the run is hashed, so that it can be compared with another
 * @param sabotage what is broken on purpose
 * @param trace receives every step
 */
@RecordBuilder
public record SimulationOptions(
    long seed,
    int nodes,
    Theme theme,
    Duration calm,
    Duration stormy,
    FaultOptions faults,
    ImmutableSortedSet<Integer> spared,
    boolean hashed,
    Sabotage sabotage,
    Trace trace)
    implements SimulationOptionsBuilder.With {

  static final Duration USUAL_STORM = Duration.ofSeconds(60);

  /** After the storm the cluster has this long to come to rest. */
  public static final Duration TIME_TO_CONVERGE = Duration.ofMinutes(6);

  /**
   * A schedule of a three-node cluster as they are run in numbers, with faults drawn from the seed.
   */
  public static SimulationOptions of(long seed) {
    return of(seed, 3);
  }

  /** The same with as many nodes. */
  public static SimulationOptions of(long seed, int nodes) {
    return new SimulationOptions(
        seed,
        nodes,
        Theme.STORM,
        Duration.ofSeconds(40),
        USUAL_STORM,
        FaultOptions.drawn(seed),
        ImmutableSortedSet.of(),
        false,
        Sabotage.NONE,
        Trace.NONE);
  }

  /** Whether one fault stays. Beside a sick node, the other one of two could not recover. */
  boolean hasLastingFault() {
    return nodes > 2
        && switch (theme) {
          case STORM, RICH_STORM, ROUTINE, EVIDENCE, SURVIVORS -> false;
          case SICK_NODE -> true;
          case WATCHDOGS, REMOTE_NODES -> seed % 2 != 0;
        };
  }

  List<NodeName> names() {
    return IntStream.rangeClosed(1, nodes).mapToObj(i -> new NodeName("n" + i)).toList();
  }

  /** When the nodes of a view may act for the whole cluster. */
  QuorumPolicy quorum() {
    return new QuorumPolicy(nodes, /* twoNode= */ nodes == 2, /* waitForAll= */ nodes == 2);
  }

  /** This schedule without any faults of its own, for scenarios that are written out. */
  public SimulationOptions quiet() {
    return withStormy(Duration.ZERO).withFaults(FaultOptions.NONE);
  }

  /** This schedule with another theme. Routine work has no faults. */
  public SimulationOptions with(Theme newTheme) {
    SimulationOptions themed = withTheme(newTheme);
    return newTheme == Theme.ROUTINE ? themed.quiet() : themed;
  }

  /** This schedule with a storm of another length. It begins with the same faults. */
  public SimulationOptions withStorm(Duration length) {
    return withStormy(length);
  }

  public SimulationOptions with(Sabotage newSabotage) {
    return withSabotage(newSabotage);
  }

  public SimulationOptions with(FaultOptions newFaults) {
    return withFaults(newFaults);
  }

  /** This schedule without the strikes of these numbers; all others stay as they are. */
  public SimulationOptions sparing(Iterable<Integer> strikes) {
    return withSpared(ImmutableSortedSet.copyOf(strikes));
  }

  /** This schedule with a hash of all that happens. */
  public SimulationOptions withHash() {
    return withHashed(true);
  }
}
