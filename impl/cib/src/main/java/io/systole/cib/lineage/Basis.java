package io.systole.cib.lineage;

/** Why a partition without a majority may begin a term. Spec: {@code SurvivorsNode!Basis}. */
public enum Basis {
  /** Half of the votes have fenced the other half. The partition has all acknowledged changes. */
  FENCING,
  /** All other nodes are off, but they may have changes that the partition lacks. */
  TAKEOVER,
  /** The other nodes may still run, and accept changes too. */
  UNFENCED;

  /** Whether the term's changes may conflict with the changes of another partition. */
  public boolean isBranch() {
    return this != FENCING;
  }
}
