package io.systole.cib.graph;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Task;
import java.time.Duration;
import java.util.Optional;

/**
 * The actions that the scheduler has planned, and their order.
 *
 * @param clusterDelay what an action gets on top of its own timeout for the ways there and back
 * @param fencingTimeout how long a fence device may take that is configured with no timeout
 * @param batchLimit how many actions may run at once; 0 for any number
 * @param migrationLimit how many parts of migrations may run on a node at once; negative for any
 *     number
 * @param failedStartOffset what a failed start adds to the fail count: a number or INFINITY
 * @param failedStopOffset what a failed stop adds
 * @param synapses in the order in which they are considered: by priority, then by id
 * @param actions by id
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

  /** Most actions in a graph. */
  public static final int MAX_ACTIONS = 200_000;

  /**
   * The fencer ends each operation by the timeouts of its devices, which may be longer than that of
   * the cluster. This is for a fencer that never answers.
   */
  public static final Duration FENCING_PATIENCE = Duration.ofDays(1);

  /** The same graph without its limits, for a caller that enforces them itself. */
  public TransitionGraph withoutLimits() {
    return withBatchLimit(0).withMigrationLimit(-1);
  }

  public Optional<GraphAction> action(int id) {
    return Optional.ofNullable(actions.get(id));
  }

  /** The longest that is waited for an action's end. */
  public Duration patience(GraphAction action) {
    Duration own = action.task() == Task.FENCE ? FENCING_PATIENCE : action.timeout();
    return own.plus(clusterDelay);
  }
}
