package io.systole.scheduler.assignment;

/**
 * The reason why an instance of a promotable clone is promoted or not.
 *
 * @param score the instance's promotion score, constraints included
 * @param colocation the id of the constraint that forbids the promotion; else empty
 */
public record PromotionReason(Cause cause, int score, String colocation) {

  /** {@code PROMOTED}, or the first obstacle to the promotion. */
  public enum Cause {
    PROMOTED,
    /** The instance was found promoted, and stays so until its agent sets a promotion score. */
    HELD,
    /** The {@code target-role} or a failure limits the instance to the unpromoted role. */
    LIMITED,
    COLOCATION,
    /** The instance has no promotion score on its node. */
    NO_SCORE,
    NEGATIVE_SCORE,
    /** Already {@code promoted-max} other instances were chosen for promotion before this one. */
    ENOUGH,
    /** The node already has {@code promoted-node-max} promoted instances, or is not usable. */
    NODE,
    FROZEN,
    /** The promotion must wait until a recovery has ended, as it is not part of that recovery. */
    RECOVERY
  }
}
