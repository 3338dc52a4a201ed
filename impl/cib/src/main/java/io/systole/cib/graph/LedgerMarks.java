package io.systole.cib.graph;

import io.systole.xml.Element;

/** The additions to Pacemaker's graph by which a plan for a live cluster refers to the ledger. */
public final class LedgerMarks {
  /**
   * The operation of a {@code <crm_event>} that ends when the entry {@link #INTENT} has ended, or
   * at once without one.
   */
  public static final String AWAIT = "await";

  /** The operation of a {@code <pseudo_event>} that removes its {@link #ENTRY} children. */
  public static final String RELEASE = "release";

  /** The operation of a {@code <pseudo_event>} whose {@code <duty>} children replace all others. */
  public static final String OWE = "owe";

  /** The operation of a {@code <pseudo_event>} that removes its {@code <duty>} children. */
  public static final String DISCHARGE = "discharge";

  /** Names an entry by {@link #INTENT} or by {@link #ACTION}. */
  public static final String ENTRY = "entry";

  /** The transition key of an entry. */
  public static final String INTENT = "intent";

  /** The id of an action of the same graph. */
  public static final String ACTION = "action";

  /** On an {@link #AWAIT} or an order: the plan could not foresee what has to follow it. */
  public static final String REPLANS = "replans";

  /** On an {@code <rsc_op>}: its entry stays until a {@link #RELEASE}. */
  public static final String KEPT = "kept";

  /** On an {@code <rsc_op>}: it follows from a lost quorum or ticket, and waits for no place. */
  public static final String URGENT = "urgent";

  /** On an {@code <rsc_op>}: the priority of its synapse, by which it gets a free place. */
  public static final String PRIORITY = "priority";

  /** An option of an operation: its agent receives the parameters of the resource's start. */
  public static final String AS_STARTED = "as_started";

  private LedgerMarks() {}

  /** Whether an action of a graph orders, fences or cleans up anything. */
  public static boolean isWork(Element action) {
    return !action.is("pseudo_event") && !action.attribute("operation", "").equals(AWAIT);
  }
}
