package io.systole.scheduler.ordering;

import io.systole.scheduler.preferences.OrderingRelation;

/**
 * Applies one relation to the flags of two actions, as a pure function. The Alloy model {@code
 * spec/alloy/ordering.als} has the same function, and shows when the order of the relations
 * matters.
 */
public final class FlagPropagationFunction {

  private int first;
  private int then;
  private final Worth worth;
  private final Facts facts;

  private FlagPropagationFunction(Pair flags, Worth worth, Facts facts) {
    this.first = flags.first();
    this.then = flags.then();
    this.worth = worth;
    this.facts = facts;
  }

  /** The flags of two actions, as {@link Flags} has them. */
  public record Pair(int first, int then) {}

  /** The flags of two actions. For a group or clone, they are computed from the members. */
  public record Worth(int first, int then) {}

  /**
   * Facts about the resource of an ordering's second action. Propagation does not change them.
   *
   * @param settled whether the action would change nothing, like the start of a running resource
   */
  public record Facts(boolean promoted, boolean managed, boolean settled) {}

  /** The flags after a relation was applied. A relation only clears flags. */
  public static Pair apply(OrderingRelation relation, Pair flags, Worth worth, Facts facts) {
    FlagPropagationFunction rule = new FlagPropagationFunction(flags, worth, facts);
    rule.apply(relation);
    return new Pair(rule.first, rule.then);
  }

  private void apply(OrderingRelation relation) {
    switch (relation) {
      case FIRST_IMPLIES_THEN -> {
        if (needed(worth.first) && !has(first, Flags.MIGRATABLE)) {
          then = without(then, Flags.OPTIONAL);
        }
      }
      case THEN_IMPLIES_FIRST -> {
        // The first action can look required yet still be flagged optional only in a group or
        // clone, whose members decide. For primitives, see restart().
        if (needed(worth.then) && needed(worth.first)) {
          needFirst();
        }
      }
      case PROMOTED_THEN_IMPLIES_FIRST -> {
        if (facts.promoted && needed(worth.then)) {
          needFirst();
        }
      }
      case UNRUNNABLE_FIRST_BLOCKS -> {
        if (!has(worth.first, Flags.RUNNABLE) && has(then, Flags.RUNNABLE)) {
          then = without(then, Flags.RUNNABLE | Flags.MIGRATABLE);
        }
      }
      case UNMIGRATABLE_THEN_BLOCKS -> {
        if (!has(then, Flags.MIGRATABLE) || !has(then, Flags.RUNNABLE)) {
          first = without(first, Flags.RUNNABLE);
        }
        if (needed(then)) {
          first = without(first, Flags.OPTIONAL);
        }
      }
      case FIRST_ELSE_THEN -> {
        if (!has(first, Flags.RUNNABLE)) {
          then = without(then, Flags.MIGRATABLE | Flags.PSEUDO);
        }
      }
      case INTERMEDIATE_STOP -> restart();
      case ASYMMETRIC -> oneWay();
      case ORDERED,
          IF_FIRST_UNMIGRATABLE,
          FIRST_IMPLIES_THEN_GRAPHED,
          THEN_IMPLIES_FIRST_GRAPHED,
          NESTED_REMOTE_PROBE,
          FIRST_IMPLIES_SAME_NODE_THEN,
          IF_ON_SAME_NODE,
          IF_ON_SAME_NODE_OR_TARGET,
          IF_REQUIRED_ON_SAME_NODE,
          GUEST_ALLOWED,
          THEN_CANCELS_FIRST,
          MIN_RUNNABLE,
          SERIALIZE,
          AWAITED -> {
        // These relations change no flags here: other classes evaluate them.
      }
    }
  }

  private void needFirst() {
    first = without(first, Flags.OPTIONAL);
    if (!has(then, Flags.MIGRATABLE)) {
      first = without(first, Flags.MIGRATABLE);
    }
  }

  /**
   * Handles a restart. If the start is required, so is the stop. If the start is unrunnable, the
   * resource only stops.
   */
  private void restart() {
    boolean impossible = !has(then, Flags.RUNNABLE) && facts.managed;
    boolean needed = needed(then);
    if (!impossible && !needed) {
      return;
    }
    if (has(first, Flags.RUNNABLE) || needed) {
      first = without(first, Flags.OPTIONAL);
    }
    if (needed(first) && !has(first, Flags.RUNNABLE)) {
      then = without(then, Flags.RUNNABLE);
    }
    if (needed(first) && !has(then, Flags.MIGRATABLE)) {
      first = without(first, Flags.MIGRATABLE);
    }
  }

  /** An unrunnable first action blocks the second, unless that is optional and changes nothing. */
  private void oneWay() {
    if (has(first, Flags.RUNNABLE) || (has(then, Flags.OPTIONAL) && facts.settled)) {
      return;
    }
    then = without(then, Flags.OPTIONAL);
    then = without(then, Flags.RUNNABLE);
  }

  private static boolean needed(int flags) {
    return !has(flags, Flags.OPTIONAL);
  }

  private static boolean has(int flags, int flag) {
    return (flags & flag) != 0;
  }

  private static int without(int flags, int some) {
    boolean pointless = some == Flags.OPTIONAL && has(flags, Flags.CANCELLED);
    return pointless ? flags : flags & ~some;
  }
}
