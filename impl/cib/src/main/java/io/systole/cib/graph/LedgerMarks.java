package io.systole.cib.graph;

import io.systole.xml.Element;

/** The additions to Pacemaker's graph by which a plan for a live cluster refers to the ledger. */
public final class LedgerMarks {
  /**
   * The operation of a {@code <crm_event>} that ends when the ledger entry {@link #INTENT} has
   * ended, or at once if there is no such entry.
   */
  public static final String AWAIT = "await";

  /**
   * The operation of a {@code <pseudo_event>} that removes the entries in its {@link #ENTRY}
   * children from the ledger.
   */
  public static final String RELEASE = "release";

  /** The operation of a {@code <pseudo_event>} whose {@code <duty>} children replace all others. */
  public static final String OWE = "owe";

  /** The operation of a {@code <pseudo_event>} that removes its {@code <duty>} children. */
  public static final String DISCHARGE = "discharge";

  /** The element that names a ledger entry by {@link #INTENT} or by {@link #ACTION}. */
  public static final String ENTRY = "entry";

  /** The attribute with the transition key of a ledger entry. */
  public static final String INTENT = "intent";

  /** The attribute with the id of an action of the same graph. */
  public static final String ACTION = "action";

  /** Marks an {@link #AWAIT} or an order whose follow-up actions the plan could not foresee. */
  public static final String REPLANS = "replans";

  /** Marks an {@code <rsc_op>} whose ledger entry stays until a {@link #RELEASE}. */
  public static final String KEPT = "kept";

  /** Marks an {@code <rsc_op>} caused by a lost quorum or ticket. It waits for no free slot. */
  public static final String URGENT = "urgent";

  /** On an {@code <rsc_op>}: the priority of its synapse, used in the wait for a free slot. */
  public static final String PRIORITY = "priority";

  /** An option of an operation: its agent receives the parameters of the resource's start. */
  public static final String AS_STARTED = "as_started";

  private LedgerMarks() {}

  /** Whether an action of a graph runs an operation, fences or cleans up. */
  public static boolean isWork(Element action) {
    return !action.is("pseudo_event") && !action.attribute("operation", "").equals(AWAIT);
  }
}
