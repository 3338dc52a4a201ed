package io.systole.protocol.fencing;

/**
 * How a fencing operation ended. When histories are merged, a later constant wins.
 *
 * <p>Only the originator, the fencer whose client asked, decides between {@link #FAILED} and {@link
 * #SUCCEEDED}, and it decides once. If the originator disappears, the other fencers presume {@link
 * #LOST}. If the originator returns with a decision, the decision replaces {@code LOST}.
 */
public enum FencingStatus {
  /** The originator was lost before its decision arrived. Clients see this status as a failure. */
  LOST("failed"),
  /** No device succeeded in time. The target may be in any state. */
  FAILED("failed"),
  /** A fence agent has reported success. An earlier fencing of the same node does not count. */
  SUCCEEDED("ok");

  private final String word;

  FencingStatus(String word) {
    this.word = word;
  }

  /** The status as clients see it: {@code ok} or {@code failed}. */
  public String word() {
    return word;
  }

  /** Whether the status is final. {@code LOST} is not, since a late decision can replace it. */
  public boolean isDecided() {
    return this != LOST;
  }
}
