package io.systole.scheduler.assignment;

/**
 * The reason why an instance of a promotable clone is promoted or not.
 *
 * @param score its claim, constraints included
 * @param colocation the id of the constraint that forbids it; else empty
 */
public record Promotion(Cause cause, int score, String colocation) {

  /** That it is promoted, or the first obstacle. */
  public enum Cause {
    PROMOTED,
    /** It was found promoted, and stays so until its agent gives a promotion score. */
    HELD,
    /** Its {@code target-role}, or a failure, allows no more than to run unpromoted. */
    LIMITED,
    COLOCATION,
    /** Its node has no promotion score for it. */
    NO_SCORE,
    NEGATIVE_SCORE,
    /** The clone has {@code promoted-max} instances with claims that are as good or better. */
    ENOUGH,
    /** Its node has {@code promoted-node-max} of them, or can take none. */
    NODE,
    FROZEN,
    /** A recovery that has begun does not owe the promotion, and has to end first. */
    RECOVERY
  }
}
