package io.systole.cib.lineage;

/** Why a partition without a majority may begin a term. Spec: {@code SurvivorsNode!Basis}. */
public enum Basis {
  /** The partition has half of the votes, has fenced the rest, and has all acknowledged changes. */
  FENCING,
  /** All nodes outside the partition are off, but might have changes that the partition lacks. */
  TAKEOVER,
  /** The nodes outside the partition might still be running and accepting their own changes. */
  UNFENCED;

  /** Whether changes made on this basis might conflict with those of another partition. */
  public boolean isBranch() {
    return this != FENCING;
  }
}
