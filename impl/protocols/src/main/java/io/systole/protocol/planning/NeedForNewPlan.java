package io.systole.protocol.planning;

import com.google.common.collect.Comparators;

/**
 * Whether and why the DC needs a new plan.
 *
 * @param reason the reason as text; empty for {@link Level#NONE}
 * @param changes how many CIB changes in a row have made a plan outdated before it made progress
 */
public record NeedForNewPlan(Level level, String reason, int changes, Delay delay) {
  /**
   * After this many consecutive changes of the CIB, the DC runs even an outdated plan. Otherwise a
   * rapidly changing node attribute could outdate every plan, and nothing would run.
   */
  static final int MAX_CHANGES = 6;

  static final NeedForNewPlan NONE = new NeedForNewPlan(Level.NONE, "", 0, Delay.NOT_BEGUN);

  /** The state of the last plan, from good to bad. */
  public enum Level {
    NONE,
    /** The plan is right, but another plan has to follow when its actions have ended. */
    INCOMPLETE,
    /** The configuration or a node attribute has changed, but the plan is still safe to run. */
    OUTDATED,
    /** The cluster is not in the state that the plan assumes, so no further action may begin. */
    REFUTED
  }

  /** The {@code transition-delay} timer, which runs once per plan and is never extended. */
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

  boolean endsPlan() {
    return level == Level.REFUTED || (level == Level.OUTDATED && !isStarved());
  }

  NeedForNewPlan raised(Level atLeast, String why) {
    return new NeedForNewPlan(
        Comparators.max(level, atLeast), why, atLeast == Level.REFUTED ? 0 : changes, delay);
  }

  NeedForNewPlan met() {
    return new NeedForNewPlan(Level.NONE, "", changes, delay);
  }

  NeedForNewPlan withChanges(int count) {
    return new NeedForNewPlan(level, reason, Math.min(count, MAX_CHANGES), delay);
  }

  NeedForNewPlan with(Delay next) {
    return new NeedForNewPlan(level, reason, changes, next);
  }
}
