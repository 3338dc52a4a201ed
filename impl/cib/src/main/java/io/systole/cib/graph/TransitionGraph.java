package io.systole.cib.graph;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Task;
import java.time.Duration;
import java.util.Optional;

/**
 * The actions that the scheduler has planned, and their dependencies.
 *
 * @param clusterDelay the time added to each action's timeout for the network round trip
 * @param fencingTimeout the timeout for a fence device that has no timeout of its own
 * @param batchLimit how many actions may run at once; 0 for any number
 * @param migrationLimit how many migration actions may run on a node at once; negative for no limit
 * @param failedStartOffset the fail count increment of a failed start: a number or INFINITY
 * @param failedStopOffset the fail count increment of a failed stop
 * @param synapses the actions with their inputs, sorted by priority and then by id
 * @param actions the actions by id
 */
@RecordBuilder
public record TransitionGraph(
    Duration clusterDelay,
    Duration fencingTimeout,
    int batchLimit,
    int migrationLimit,
    String failedStartOffset,
    String failedStopOffset,
    ImmutableList<Synapse> synapses,
    ImmutableSortedMap<Integer, GraphAction> actions)
    implements TransitionGraphBuilder.With {

  public static final int MAX_ACTIONS = 200_000;

  /**
   * How long the DC waits for the result of a fencing, in case the fencer never answers. The wait
   * is long because a fence device's own timeout may exceed the cluster's fencing timeout.
   */
  public static final Duration FENCING_PATIENCE = Duration.ofDays(1);

  /** Removes the graph's limits on concurrent actions, for a caller that enforces them itself. */
  public TransitionGraph withoutLimits() {
    return withBatchLimit(0).withMigrationLimit(-1);
  }

  public Optional<GraphAction> action(int id) {
    return Optional.ofNullable(actions.get(id));
  }

  /** The longest wait for the end of an action. */
  public Duration patience(GraphAction action) {
    Duration own = action.task() == Task.FENCE ? FENCING_PATIENCE : action.timeout();
    return own.plus(clusterDelay);
  }
}
