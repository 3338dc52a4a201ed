package io.systole.cib.lineage;

/** Why a partition without a majority may begin a term. Spec: {@code SurvivorsNode!Basis}. */
public enum Basis {
  /** The partition has half of the votes and all acknowledged changes. The rest is fenced. */
  FENCING,
  /** All other nodes are off. Their disks might hold changes that this partition lacks. */
  TAKEOVER,
  /** The other nodes are not fenced. They might be running and accepting their own changes. */
  UNFENCED;

  /** Whether changes in such a term might conflict with changes in another partition. */
  public boolean isBranch() {
    return this != FENCING;
  }
}
