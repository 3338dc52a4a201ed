package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The current flags of all actions, such as optional and runnable, while orderings are applied. */
public final class Flags {

  /** Nothing requires the action. */
  public static final int OPTIONAL = 1;

  /** Nothing blocks the action. */
  public static final int RUNNABLE = 2;

  public static final int PSEUDO = 4;
  public static final int SHOWN = 8;
  public static final int MIGRATABLE = 16;

  /** The action has become pointless, and stays optional whatever its orderings require. */
  public static final int CANCELLED = 32;

  /** An earlier plan owes the action, so it is in the graph whatever this plan would decide. */
  static final int OWED = 64;

  private int[] bits = new int[64];

  /** For each action's index, the counters to update when its flags change. */
  private final List<List<ActionFlagCounts>> tallies = new ArrayList<>();

  void add(Action action) {
    if (action.index() >= bits.length) {
      bits = Arrays.copyOf(bits, Math.max(action.index() + 1, bits.length * 2));
    }
    bits[action.index()] =
        (action.optional() ? OPTIONAL : 0)
            | (action.runnable() ? RUNNABLE : 0)
            | (action.cancelled() ? CANCELLED : 0)
            | (action.pseudo() ? PSEUDO : 0)
            | (action.shownAlways() ? SHOWN : 0)
            | (action.migratable() ? MIGRATABLE : 0);
  }

  int of(Action action) {
    return bits[action.index()];
  }

  boolean has(Action action, int flag) {
    return (bits[action.index()] & flag) != 0;
  }

  /** Clears a flag; true if it was set. A cancelled action stays optional. */
  boolean clear(Action action, int flag) {
    if (flag == OPTIONAL && has(action, CANCELLED)) {
      return false;
    }
    boolean had = has(action, flag);
    put(action, of(action) & ~flag);
    return had;
  }

  void cancel(Action action) {
    set(action, OPTIONAL | CANCELLED);
  }

  void set(Action action, int flag) {
    put(action, of(action) | flag);
  }

  void put(Action action, int flags) {
    if (flags != of(action) && action.index() < tallies.size()) {
      for (ActionFlagCounts tally : tallies.get(action.index())) {
        tally.remove(of(action));
        tally.add(flags);
      }
    }
    bits[action.index()] = flags;
  }

  /** Counts the action in {@code tally}, and updates that whenever the action's flags change. */
  void count(Action action, ActionFlagCounts tally) {
    while (tallies.size() <= action.index()) {
      tallies.add(List.of());
    }
    if (tallies.get(action.index()).isEmpty()) {
      tallies.set(action.index(), new ArrayList<>(2));
    }
    tallies.get(action.index()).add(tally);
    tally.add(of(action));
  }
}
