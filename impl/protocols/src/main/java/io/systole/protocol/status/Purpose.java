package io.systole.protocol.status;

/** The purpose of a batch of edits. */
public enum Purpose {
  /** Results of this node's operations. */
  RESULTS(false),
  /** Results that wait for further ones, to share one change of the CIB. */
  GATHERED(false),
  /** The whole history of this node, before it confirms. */
  HISTORY(false),
  /** Nodes that are new in the configuration; refused without quorum. */
  CONFIGURATION(true),
  /** The node states after a complete round. */
  STATES(true),
  /** The expected state of a leaving node, which is written before the node is ordered to leave. */
  SHUTDOWN(true),
  /** The ledger of operations. No plan waits for it, since the DC has the newest entries. */
  LEDGER(true),
  /** Other status entries that the DC keeps up to date. */
  UPKEEP(true);

  private final boolean ofDc;

  Purpose(boolean ofDc) {
    this.ofDc = ofDc;
  }

  /** Whether only the DC of the round may want this. */
  public boolean isOfDc() {
    return ofDc;
  }

  /** Whether the next plan has to see this. */
  public boolean precedesPlan() {
    return ofDc && this != LEDGER;
  }
}
