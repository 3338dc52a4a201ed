package io.systole.cib.lineage;

/** Why a partition without a majority may begin a term. Spec: {@code SurvivorsNode!Basis}. */
public enum Basis {
  /** The partition has half of the votes and all acknowledged changes. The rest is fenced. */
  FENCING,
  /** The partition goes on alone, as all other nodes are off. It may lack their last changes. */
  TAKEOVER,
  /** The other nodes are not fenced. They might be running and accepting their own changes. */
  UNFENCED;

  /** Whether a term begun for this reason risks conflicting changes in two partitions. */
  public boolean isBranch() {
    return this != FENCING;
  }
}
