package io.systole.protocol.fencing;

/**
 * How a fencing operation ended, in ascending rank.
 *
 * <p>Only the originator decides between {@link #FAILED} and {@link #SUCCEEDED}, and it decides
 * once. The other fencers presume {@link #LOST} when they lose the originator. If the originator
 * returns with a decision, the decision replaces the presumption.
 */
public enum FencingStatus {
  /** The originator was lost before its decision was delivered. Counts as failed. */
  LOST("failed"),
  /** No device succeeded in time. The target may be in any state. */
  FAILED("failed"),
  /** An agent reported success after the request was made. */
  SUCCEEDED("ok");

  private final String word;

  FencingStatus(String word) {
    this.word = word;
  }

  /** The spelling in answers to clients. */
  public String word() {
    return word;
  }

  /** Whether no other status can replace this one. */
  public boolean isDecided() {
    return this != LOST;
  }
}
