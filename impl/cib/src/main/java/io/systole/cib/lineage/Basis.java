package io.systole.cib.lineage;

/** Why a partition without a majority may begin a term. Spec: {@code SurvivorsNode!Basis}. */
public enum Basis {
  /** The partition has half of the votes, has fenced the rest, and has all acknowledged changes. */
  FENCING,
  /** All nodes outside the partition are off, but may have changes that the partition lacks. */
  TAKEOVER,
  /** The nodes outside the partition may still run, and accept changes too. */
  UNFENCED;

  /** Whether the term's changes may conflict with the changes of another partition. */
  public boolean isBranch() {
    return this != FENCING;
  }
}
