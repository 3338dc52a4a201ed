package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Whether actions are needed and possible, as it stands while orderings are worked out. */
public final class Flags {

  /** Nothing asks for it. */
  public static final int OPTIONAL = 1;

  /** Nothing stands against it. */
  public static final int RUNNABLE = 2;

  public static final int PSEUDO = 4;
  public static final int SHOWN = 8;
  public static final int MIGRATABLE = 16;

  /** Something made it pointless, so that nothing can ask for it any more. */
  public static final int CANCELLED = 32;

  /** An earlier plan owes it, so it is in the graph whatever this plan would decide. */
  static final int OWED = 64;

  private int[] bits = new int[64];

  /** By the action's index: the tallies that count it. */
  private final List<List<Tally>> tallies = new ArrayList<>();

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

  /** Takes a flag away; true if it was there. */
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

  /** Gives an action these flags and no others. */
  void put(Action action, int flags) {
    if (flags != of(action) && action.index() < tallies.size()) {
      for (Tally tally : tallies.get(action.index())) {
        tally.remove(of(action));
        tally.add(flags);
      }
    }
    bits[action.index()] = flags;
  }

  /** Has a tally count an action from now on. */
  void count(Action action, Tally tally) {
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
