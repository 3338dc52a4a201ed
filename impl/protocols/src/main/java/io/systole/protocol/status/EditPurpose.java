package io.systole.protocol.status;

/** The purpose of a batch of edits. */
public enum EditPurpose {
  /** Results of this node's operations. */
  RESULTS(false),
  /** Results that wait for further results, to share one change of the CIB. */
  GATHERED(false),
  /** This node's whole history, which replaces its results in the CIB when the node joins. */
  HISTORY(false),
  /** Edits of the configuration, such as new nodes. They are refused without quorum. */
  CONFIGURATION(true),
  /** The node states after a complete round. */
  STATES(true),
  /** Marks a node as {@code expected="down"} before the DC lets it shut down. */
  SHUTDOWN(true),
  /** Edits of the ledger. Planning does not wait for them: the DC uses its copy in memory. */
  LEDGER(true),
  /** The DC's routine edits of the status, such as duties and node attributes. */
  UPKEEP(true);

  private final boolean ofDc;

  EditPurpose(boolean ofDc) {
    this.ofDc = ofDc;
  }

  /** Whether only the DC of the round may propose such edits. */
  public boolean isOfDc() {
    return ofDc;
  }

  /** Whether the DC must wait for edits with this purpose to reach the CIB before it plans. */
  public boolean precedesPlan() {
    return ofDc && this != LEDGER;
  }
}
