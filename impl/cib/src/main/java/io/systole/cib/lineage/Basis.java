package io.systole.cib.lineage;

/** Why a part without a majority may begin a term. Spec: {@code SurvivorsNode!Basis}. */
public enum Basis {
  /** Half of the votes have fenced the other half. The part has every acknowledged change. */
  FENCING,
  /** All other nodes are off, but they may have changes that the part lacks. */
  TAKEOVER,
  /** The other nodes may still run, and take changes too. */
  UNFENCED;

  /** Whether the term's changes may conflict with those of another part. */
  public boolean isBranch() {
    return this != FENCING;
  }
}
