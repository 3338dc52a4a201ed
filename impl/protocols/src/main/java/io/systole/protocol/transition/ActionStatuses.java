package io.systole.protocol.transition;

import com.google.common.collect.ForwardingSortedMap;
import com.google.common.collect.ImmutableListMultimap;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.Synapse;
import io.systole.cib.graph.TransitionGraph;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The status of the actions that have begun, by id. The object is immutable, and equal to any map
 * with the same entries. With its indexes, the cost of a change depends on the action's number of
 * links, not on the size of the graph.
 */
public final class ActionStatuses extends ForwardingSortedMap<Integer, ActionStatus> {
  private final Wiring wiring;
  private final PSortedMap<Integer, ActionStatus> status;
  private final Indexes indexes;

  /**
   * The four kinds of synapses. A point ends at once; a reporting synapse only notifies of finished
   * work.
   */
  enum Lane {
    POINT,
    WORK,
    REPORTING_POINT,
    REPORTING_WORK;

    static Lane of(Synapse synapse) {
      if (synapse.reports()) {
        return synapse.action().endsAtOnce() ? REPORTING_POINT : REPORTING_WORK;
      }
      return synapse.action().endsAtOnce() ? POINT : WORK;
    }

    boolean reports() {
      return this == REPORTING_POINT || this == REPORTING_WORK;
    }

    boolean endsAtOnce() {
      return this == POINT || this == REPORTING_POINT;
    }
  }

  /** By action id, the positions in the graph of its own synapse and of those that wait for it. */
  private record Wiring(
      List<Synapse> synapses,
      ImmutableListMultimap<Integer, Integer> places,
      ImmutableListMultimap<Integer, Integer> followers) {

    /** A sort key for synapses: by lane, then by position in the graph's list. */
    int rank(Lane lane, int place) {
      return ((lane.reports() ? 2 : 0) + (lane.endsAtOnce() ? 1 : 0)) * synapses.size() + place;
    }

    int rank(int place) {
      return rank(Lane.of(synapses.get(place)), place);
    }
  }

  /**
   * The indexes derived from the statuses.
   *
   * @param ready the ranks of the synapses that have all inputs and have not begun
   * @param arrived by the position of a synapse, how many of its inputs are confirmed
   * @param foreign whether an action has begun that the graph lacks
   * @param early whether an action has begun without all its inputs
   */
  private record Indexes(
      PSortedSet<Integer> started,
      PSortedSet<Integer> ready,
      PSortedMap<Integer, Integer> arrived,
      boolean failed,
      boolean foreign,
      boolean early) {}

  private ActionStatuses(Wiring wiring, PSortedMap<Integer, ActionStatus> status, Indexes indexes) {
    this.wiring = wiring;
    this.status = status;
    this.indexes = indexes;
  }

  /** The statuses before any action has begun. */
  static ActionStatuses of(TransitionGraph graph) {
    ImmutableListMultimap.Builder<Integer, Integer> places = ImmutableListMultimap.builder();
    ImmutableListMultimap.Builder<Integer, Integer> followers = ImmutableListMultimap.builder();
    List<Synapse> synapses = graph.synapses();
    for (int place = 0; place < synapses.size(); place++) {
      places.put(synapses.get(place).action().id(), place);
      for (Integer input : synapses.get(place).inputs()) {
        followers.put(input, place);
      }
    }
    Wiring wiring = new Wiring(synapses, places.build(), followers.build());
    PSortedSet<Integer> ready = TreePSet.empty();
    for (int place = 0; place < synapses.size(); place++) {
      ready = synapses.get(place).inputs().isEmpty() ? ready.plus(wiring.rank(place)) : ready;
    }
    return new ActionStatuses(
        wiring,
        TreePMap.empty(),
        new Indexes(TreePSet.empty(), ready, TreePMap.empty(), false, false, false));
  }

  /** The statuses after an action has begun or ended. An end is final. */
  ActionStatuses with(int action, ActionStatus now) {
    boolean begins = !status.containsKey(action);
    if (!begins && status.get(action) != ActionStatus.STARTED) {
      throw new IllegalArgumentException("action " + action + " has ended already");
    }
    PSortedSet<Integer> ready = indexes.ready;
    boolean early = indexes.early;
    List<Integer> places = wiring.places.get(action);
    for (int place : places) {
      ready = ready.minus(wiring.rank(place));
      early |= begins && !areConfirmed(wiring.synapses.get(place).inputs());
    }
    PSortedMap<Integer, Integer> arrived = indexes.arrived;
    for (int place :
        now == ActionStatus.CONFIRMED ? wiring.followers.get(action) : List.<Integer>of()) {
      Synapse follower = wiring.synapses.get(place);
      int count = arrived.getOrDefault(place, 0) + 1;
      arrived = arrived.plus(place, count);
      if (count == follower.inputs().size() && !status.containsKey(follower.action().id())) {
        ready = ready.plus(wiring.rank(place));
      }
    }
    return new ActionStatuses(
        wiring,
        status.plus(action, now),
        new Indexes(
            now == ActionStatus.STARTED
                ? indexes.started.plus(action)
                : indexes.started.minus(action),
            ready,
            arrived,
            indexes.failed || now == ActionStatus.FAILED,
            indexes.foreign || places.isEmpty(),
            early));
  }

  /** The statuses after an action has begun. An action that ends at once is confirmed. */
  ActionStatuses begun(GraphAction action) {
    return with(action.id(), action.endsAtOnce() ? ActionStatus.CONFIRMED : ActionStatus.STARTED);
  }

  private boolean areConfirmed(Collection<Integer> actions) {
    return actions.stream().allMatch(id -> status.get(id) == ActionStatus.CONFIRMED);
  }

  /** The position of the lane's next ready synapse, at or after {@code from}. */
  OptionalInt nextReady(Lane lane, int from) {
    Integer rank = indexes.ready.ceiling(wiring.rank(lane, from));
    return rank != null && rank < wiring.rank(lane, wiring.synapses.size())
        ? OptionalInt.of(rank - wiring.rank(lane, 0))
        : OptionalInt.empty();
  }

  /** The actions that have begun and not ended. */
  SortedSet<Integer> started() {
    return indexes.started;
  }

  boolean anyFailed() {
    return indexes.failed;
  }

  boolean allAreOfTheGraph() {
    return !indexes.foreign;
  }

  boolean allBegunAfterInputs() {
    return !indexes.early;
  }

  @Override
  protected SortedMap<Integer, ActionStatus> delegate() {
    return status;
  }
}
