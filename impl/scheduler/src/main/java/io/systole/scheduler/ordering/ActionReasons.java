package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.ActionReason.Consequence;
import java.util.ArrayList;
import java.util.List;

/** Why actions are needed or impossible: the action on whose account they became so. */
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

  /** Takes a flag away on account of another action. */
  void clearFlag(Action action, int flag, Action cause) {
    if (flags.clear(action, flag)) {
      note(action, flag, cause);
    }
  }

  /** Notes why an action is about to lose those of its flags that are not in {@code rest}. */
  void recordCleared(Action action, int rest, Action cause) {
    for (int flag : EXPLAINED) {
      if (flags.has(action, flag) && (rest & flag) == 0) {
        note(action, flag, cause);
      }
    }
  }

  private void note(Action action, int flag, Action cause) {
    // Every move is required, so "cannot migrate" is the more useful reason.
    boolean tellsMore = flag == Flags.MIGRATABLE || of(action) == ActionReason.Simple.NONE;
    // That a resource's own start asks for its stop is no news.
    boolean ownDoing = cause.resource() != null && cause.resource() == action.resource();
    if (tellsMore && !ownDoing) {
      reasons.set(
          action.index(),
          new ActionReason.Ordered(consequence(flag), cause.resource(), cause.operation()));
    }
  }

  /** Takes the possibility away for a reason that is no action; true if it was there. */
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
