package io.systole.protocol.streaks;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import java.util.function.UnaryOperator;

/**
 * Counts how often each node was fenced in a row, regardless of time. The count returns to 0 when
 * the node has recovered, which usually means that it has rejoined. But a stop may fail right after
 * the rejoin, before the resource has even run. The fencing has then cured nothing, so the count
 * stays. Spec: {@code StreaksNode}.
 */
public final class Streaks implements Machine<Streaks.State, Streaks.Event, Streaks.Effect> {

  /** The consecutive fencings of each node that was ever fenced. */
  public record State(ImmutableSortedMap<NodeName, Streak> streaks) {
    public static final State INITIAL = new State(ImmutableSortedMap.of());

    /** How often the node was fenced in a row; 0 if the node has recovered since. */
    public int length(NodeName node) {
      Streak streak = streaks.get(node);
      return streak == null || streak.worked() ? 0 : streak.length();
    }
  }

  /**
   * The consecutive fencings of a node, and its activity since the last fencing.
   *
   * @param ran the resources that have been active since the last fencing
   * @param worked whether the node has recovered since the last fencing, as {@code Streaks} defines
   *     it
   */
  public record Streak(
      int length, String finished, ImmutableSortedSet<String> ran, boolean worked) {}

  public sealed interface Event {
    NodeName node();
  }

  /**
   * A fencing that the cluster has requested has succeeded.
   *
   * @param finished when the fencing ended. Events with the same time stem from one reset, and
   *     count once
   */
  public record Fenced(NodeName node, String finished) implements Event {}

  /** A node's history has changed. Carries the active resources, and those whose stop failed. */
  public record HistoryChanged(
      NodeName node, ImmutableSortedSet<String> active, ImmutableSortedSet<String> unstopped)
      implements Event {}

  public record HistoryErased(NodeName node) implements Event {}

  public sealed interface Effect {}

  /** Log that the node was fenced again before it had recovered from its previous fencing. */
  public record ReportStreak(NodeName node, int length) implements Effect {}

  @Override
  public Step<State, Effect> step(State state, Event event) {
    return switch (event) {
      case Fenced fenced -> fenced(state, fenced);
      case HistoryChanged changed -> change(state, changed.node(), last -> after(last, changed));
      // Empty the set of resources that have run since the fencing. A late update of the old
      // history may have added resources that ran only before the fencing.
      case HistoryErased(NodeName node) ->
          change(
              state,
              node,
              last ->
                  new Streak(
                      last.length(), last.finished(), ImmutableSortedSet.of(), last.worked()));
    };
  }

  private static Step<State, Effect> fenced(State state, Fenced fenced) {
    NodeName node = fenced.node();
    Streak last = state.streaks().get(node);
    if (last != null && last.finished().equals(fenced.finished())) {
      return Step.to(state);
    }
    Streak streak =
        new Streak(state.length(node) + 1, fenced.finished(), ImmutableSortedSet.of(), false);
    State next = new State(SortedCollections.with(state.streaks(), node, streak));
    return streak.length() > 1
        ? Step.to(next, new ReportStreak(node, streak.length()))
        : Step.to(next);
  }

  private static Step<State, Effect> change(
      State state, NodeName node, UnaryOperator<Streak> change) {
    Streak last = state.streaks().get(node);
    return Step.to(
        last == null
            ? state
            : new State(SortedCollections.with(state.streaks(), node, change.apply(last))));
  }

  private static Streak after(Streak last, HistoryChanged changed) {
    ImmutableSortedSet<String> ran =
        ImmutableSortedSet.copyOf(Sets.union(last.ran(), changed.active()));
    return new Streak(last.length(), last.finished(), ran, ran.containsAll(changed.unstopped()));
  }
}
