package io.systole.scheduler.ordering;

/** Counts the required and the runnable actions of a set. {@link Flags} keeps it up to date. */
final class ActionFlagCounts {
  private static final int COUNTED = Flags.OPTIONAL | Flags.RUNNABLE;

  /** Counts the actions for each combination of the flags OPTIONAL and RUNNABLE. */
  private final int[] counts = new int[COUNTED + 1];

  void add(int flags) {
    counts[flags & COUNTED]++;
  }

  void remove(int flags) {
    counts[flags & COUNTED]--;
  }

  ActionFlagCounts copy() {
    ActionFlagCounts copy = new ActionFlagCounts();
    System.arraycopy(counts, 0, copy.counts, 0, counts.length);
    return copy;
  }

  int size() {
    return counts[0] + counts[Flags.OPTIONAL] + counts[Flags.RUNNABLE] + counts[COUNTED];
  }

  boolean anyNeeded() {
    return counts[0] + counts[Flags.RUNNABLE] > 0;
  }

  boolean anyPossible() {
    return counts[Flags.RUNNABLE] + counts[COUNTED] > 0;
  }

  boolean anyImpossible() {
    return counts[0] + counts[Flags.OPTIONAL] > 0;
  }
}
