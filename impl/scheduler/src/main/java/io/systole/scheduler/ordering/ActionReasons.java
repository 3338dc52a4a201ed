package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.ActionReason.Consequence;
import java.util.ArrayList;
import java.util.List;

/** Records why actions are required or unrunnable, usually by naming the causing action. */
final class ActionReasons {

  private static final int[] EXPLAINED = {Flags.OPTIONAL, Flags.RUNNABLE, Flags.MIGRATABLE};

  private final Flags flags;
  private final List<ActionReason> reasons = new ArrayList<>();

  ActionReasons(Flags flags) {
    this.flags = flags;
  }

  void add(Action action) {
    reasons.add(action.reason());
  }

  ActionReason of(Action action) {
    return reasons.get(action.index());
  }

  void clearFlag(Action action, int flag, Action cause) {
    if (flags.clear(action, flag)) {
      note(action, flag, cause);
    }
  }

  /** Records why the action loses flags. {@code rest} holds the flags that the action keeps. */
  void recordCleared(Action action, int rest, Action cause) {
    for (int flag : EXPLAINED) {
      if (flags.has(action, flag) && (rest & flag) == 0) {
        note(action, flag, cause);
      }
    }
  }

  private void note(Action action, int flag, Action cause) {
    // Record only the first reason, except that a reason against a migration replaces any other.
    boolean tellsMore = flag == Flags.MIGRATABLE || of(action) == ActionReason.Simple.NONE;
    // A cause within the same resource, such as a start that requires the stop, explains nothing.
    boolean ownDoing = cause.resource() != null && cause.resource() == action.resource();
    if (tellsMore && !ownDoing) {
      reasons.set(
          action.index(),
          new ActionReason.Ordered(consequence(flag), cause.resource(), cause.operation()));
    }
  }

  /** Makes an action unrunnable, and records the given reason. Returns whether it was runnable. */
  boolean block(Action action, ActionReason reason) {
    boolean had = flags.clear(action, Flags.RUNNABLE);
    if (had && of(action) == ActionReason.Simple.NONE) {
      reasons.set(action.index(), reason);
    }
    return had;
  }

  private static Consequence consequence(int flag) {
    return switch (flag) {
      case Flags.RUNNABLE -> Consequence.UNRUNNABLE;
      case Flags.MIGRATABLE -> Consequence.UNMIGRATABLE;
      default -> Consequence.REQUIRED;
    };
  }
}
