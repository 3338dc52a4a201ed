package io.systole.protocol.planning;

import com.google.common.collect.Comparators;

/**
 * Whether and why the DC needs a new plan.
 *
 * @param reason in words; empty for {@link Level#NONE}
 * @param changes how many changes have come since a plan has last been able to send orders
 * @param delay how far {@code transition-delay} has run
 */
public record PlanDemand(Level level, String reason, int changes, Delay delay) {
  /**
   * After so many changes in a row, one plan sends its first orders although it is outdated.
   * Otherwise an attribute that changes faster than the scheduler plans would stop the cluster.
   */
  static final int MAX_CHANGES = 6;

  static final PlanDemand NONE = new PlanDemand(Level.NONE, "", 0, Delay.NOT_BEGUN);

  /** The state of the last plan, from good to bad. */
  public enum Level {
    NONE,
    /** It is right. Another one has to follow when its own actions have ended. */
    INCOMPLETE,
    /** The configuration or an attribute has changed. It is still safe. */
    OUTDATED,
    /** A result, a ticket or a node is not as it assumes. None of its actions may begin. */
    REFUTED
  }

  /** The delay runs once between two plans, so further events can't prolong it. */
  public enum Delay {
    NOT_BEGUN,
    RUNNING,
    OVER
  }

  boolean exists() {
    return level != Level.NONE;
  }

  boolean isStarved() {
    return changes >= MAX_CHANGES;
  }

  /** Whether the last plan may not go on. */
  boolean endsPlan() {
    return level == Level.REFUTED || (level == Level.OUTDATED && !isStarved());
  }

  PlanDemand raised(Level atLeast, String why) {
    return new PlanDemand(
        Comparators.max(level, atLeast), why, atLeast == Level.REFUTED ? 0 : changes, delay);
  }

  /** The scheduler is asked. */
  PlanDemand met() {
    return new PlanDemand(Level.NONE, "", changes, delay);
  }

  PlanDemand withChanges(int count) {
    return new PlanDemand(level, reason, Math.min(count, MAX_CHANGES), delay);
  }

  PlanDemand with(Delay next) {
    return new PlanDemand(level, reason, changes, next);
  }
}
