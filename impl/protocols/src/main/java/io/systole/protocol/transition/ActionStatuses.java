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
 * The status of each action that has begun, by action id. The object is immutable, and equal to any
 * map with the same entries. An update looks only at the action's neighbors in the graph, so it is
 * fast even in a large graph.
 */
public final class ActionStatuses extends ForwardingSortedMap<Integer, ActionStatus> {
  private final Wiring wiring;
  private final PSortedMap<Integer, ActionStatus> status;
  private final Indexes indexes;

  /**
   * The four kinds of actions. A {@code POINT} ends at once, and {@code WORK} takes time. The
   * {@code REPORTING} kinds only announce that other actions have ended, such as "group started".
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

  /**
   * The graph's list of actions, with two lookup tables by action id. {@code places} gives the
   * action's position in the list. {@code followers} gives the positions of all that wait for it.
   */
  private record Wiring(
      List<Synapse> synapses,
      ImmutableListMultimap<Integer, Integer> places,
      ImmutableListMultimap<Integer, Integer> followers) {

    /** A number that sorts actions by their kind first, then by position in the graph's list. */
    int rank(Lane lane, int place) {
      return ((lane.reports() ? 2 : 0) + (lane.endsAtOnce() ? 1 : 0)) * synapses.size() + place;
    }

    int rank(int place) {
      return rank(Lane.of(synapses.get(place)), place);
    }
  }

  /**
   * Facts derived from the statuses, kept here to avoid searching the whole graph.
   *
   * @param ready the actions that can begin now, each as its number from {@code Wiring.rank}
   * @param arrived maps an action's position in the graph to the number of its successful inputs
   * @param foreign whether a status was set for an action id that the graph does not contain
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

  /** Returns a copy with the action's new status. An action that has ended can't change again. */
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

  ActionStatuses begun(GraphAction action) {
    return with(action.id(), action.endsAtOnce() ? ActionStatus.CONFIRMED : ActionStatus.STARTED);
  }

  private boolean areConfirmed(Collection<Integer> actions) {
    return actions.stream().allMatch(id -> status.get(id) == ActionStatus.CONFIRMED);
  }

  /** Finds this kind's first ready action, at or after an index in the graph's list of actions. */
  OptionalInt nextReady(Lane lane, int from) {
    Integer rank = indexes.ready.ceiling(wiring.rank(lane, from));
    return rank != null && rank < wiring.rank(lane, wiring.synapses.size())
        ? OptionalInt.of(rank - wiring.rank(lane, 0))
        : OptionalInt.empty();
  }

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
