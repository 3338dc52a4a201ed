package io.systole.cib.graph;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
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
public record TransitionGraph(
    Duration clusterDelay,
    Duration fencingTimeout,
    int batchLimit,
    int migrationLimit,
    String failedStartOffset,
    String failedStopOffset,
    ImmutableList<Synapse> synapses,
    ImmutableSortedMap<Integer, GraphAction> actions) {

  /** Most actions in a graph. */
  public static final int MAX_ACTIONS = 200_000;

  /**
   * The fencer ends each operation by the timeouts of its devices, which may be longer than that of
   * the cluster. This is for a fencer that never answers.
   */
  private static final Duration FENCING_PATIENCE = Duration.ofDays(1);

  /** The same graph with a batch limit, if it has none and might need one. */
  public TransitionGraph limitedByDefault(int limit) {
    return batchLimit > 0 || actions.size() <= limit
        ? this
        : new TransitionGraph(
            clusterDelay,
            fencingTimeout,
            limit,
            migrationLimit,
            failedStartOffset,
            failedStopOffset,
            synapses,
            actions);
  }

  /** The graph of the actions that turn a node off or reboot it, in their order. */
  public TransitionGraph onlyFencings() {
    ImmutableSortedMap<Integer, GraphAction> fencings =
        ImmutableSortedMap.copyOfSorted(Maps.filterValues(actions, TransitionGraph::cutsPower));
    ImmutableList.Builder<Synapse> kept = ImmutableList.builder();
    for (Synapse synapse : synapses) {
      if (fencings.containsKey(synapse.action().id())) {
        ImmutableSortedSet<Integer> inputs =
            ImmutableSortedSet.copyOf(Sets.intersection(synapse.inputs(), fencings.keySet()));
        kept.add(new Synapse(synapse.id(), synapse.priority(), synapse.action(), inputs));
      }
    }
    return new TransitionGraph(
        clusterDelay,
        fencingTimeout,
        batchLimit,
        migrationLimit,
        failedStartOffset,
        failedStopOffset,
        kept.build(),
        fencings);
  }

  private static boolean cutsPower(GraphAction action) {
    return action.kind() != ActionKind.PSEUDO
        && action.operation().equals("stonith")
        && action.attribute("CRM_meta_stonith_action").filter("on"::equals).isEmpty();
  }

  public Optional<GraphAction> action(int id) {
    return Optional.ofNullable(actions.get(id));
  }

  /** The longest that is waited for an action's end. */
  public Duration patience(GraphAction action) {
    Duration own = action.operation().equals("stonith") ? FENCING_PATIENCE : action.timeout();
    return own.plus(clusterDelay);
  }
}
