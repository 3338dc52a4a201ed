package io.systole.protocol.streaks;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;

/**
 * Counts the fencings of each node since it has last worked, however long they take. A node has not
 * worked between two fencings if it has not joined, or if the stop of a resource has failed that
 * never ran there meanwhile. Spec: {@code StreaksNode}.
 */
public final class Streaks implements Machine<Streaks.State, Streaks.Event, Void> {

  /** The streak of each node that was ever fenced. */
  public record State(ImmutableSortedMap<NodeName, Streak> streaks) {
    public static final State INITIAL = new State(ImmutableSortedMap.of());

    /** How often the node was fenced since it has last worked. */
    public int length(NodeName node) {
      Streak streak = streaks.get(node);
      return streak == null || streak.worked() ? 0 : streak.length();
    }
  }

  /**
   * The fencings in a row, and the time since the last one.
   *
   * @param ran the resources that have been active since
   * @param worked by the node's last history. A fencing erases the history, and this stays
   */
  public record Streak(
      int length, String finished, ImmutableSortedSet<String> ran, boolean worked) {}

  /** The inputs. */
  public sealed interface Event {
    NodeName node();
  }

  /**
   * A fencing that the cluster has requested has succeeded.
   *
   * @param finished its time. Requests that one reset has answered have the same, and count once
   */
  public record Fenced(NodeName node, String finished) implements Event {}

  /** The history shows these resources as active, and these with a failed stop. */
  public record HistoryChanged(
      NodeName node, ImmutableSortedSet<String> active, ImmutableSortedSet<String> unstopped)
      implements Event {}

  public record HistoryErased(NodeName node) implements Event {}

  @Override
  public Step<State, Void> step(State state, Event event) {
    Streak last = state.streaks().get(event.node());
    Streak next =
        switch (event) {
          case Fenced fenced ->
              last != null && last.finished().equals(fenced.finished())
                  ? last
                  : new Streak(
                      state.length(fenced.node()) + 1,
                      fenced.finished(),
                      ImmutableSortedSet.of(),
                      false);
          case HistoryChanged changed -> last == null ? null : after(last, changed);
          // A history may change once more between a fencing and its erasure.
          case HistoryErased _ ->
              last == null
                  ? null
                  : new Streak(
                      last.length(), last.finished(), ImmutableSortedSet.of(), last.worked());
        };
    return Step.to(
        next == null
            ? state
            : new State(SortedCollections.with(state.streaks(), event.node(), next)));
  }

  private static Streak after(Streak last, HistoryChanged changed) {
    ImmutableSortedSet<String> ran =
        ImmutableSortedSet.copyOf(Sets.union(last.ran(), changed.active()));
    return new Streak(last.length(), last.finished(), ran, ran.containsAll(changed.unstopped()));
  }
}
