package io.systole.cib.graph;

import io.systole.xml.Element;

/** The additions to Pacemaker's graph by which a plan for a live cluster refers to the ledger. */
public final class GraphLedgerReferences {
  /**
   * The {@code operation} of a {@code <crm_event>} that waits for a running operation. The event
   * names the operation's ledger entry, and ends at once if there is no such entry.
   */
  public static final String AWAIT = "await";

  /**
   * The {@code operation} of a {@code <pseudo_event>} that removes entries from the ledger. Each of
   * its {@link #ENTRY} children names one such entry.
   */
  public static final String RELEASE = "release";

  /**
   * The {@code operation} of a {@code <pseudo_event>} that replaces all duties in the ledger with
   * the duties in its {@code <duty>} children.
   */
  public static final String OWE = "owe";

  /**
   * The {@code operation} of a {@code <pseudo_event>} that removes duties from the ledger. Its
   * {@code <duty>} children list these duties.
   */
  public static final String DISCHARGE = "discharge";

  /** The tag of an element that refers to a ledger entry, by transition key or by action id. */
  public static final String ENTRY = "entry";

  /** The attribute by which a graph names a ledger entry. Its value is the transition key. */
  public static final String INTENT = "intent";

  /** The attribute that refers to another action of the same graph, by the action's id. */
  public static final String ACTION = "action";

  /**
   * The XML attribute that makes the DC plan again when the action has ended. It is set where the
   * scheduler could not foresee the consequences of an operation.
   */
  public static final String REPLANS = "replans";

  /** Marks an operation whose ledger entry stays after it ends, until the plan removes it. */
  public static final String KEPT = "kept";

  /**
   * Marks an {@code <rsc_op>} caused by a lost quorum or ticket. The limits on how many operations
   * may run at once do not delay it.
   */
  public static final String URGENT = "urgent";

  /**
   * The attribute of an {@code <rsc_op>} that repeats the priority of its synapse. When too many
   * operations are running, the priority decides which waiting operation is next.
   */
  public static final String PRIORITY = "priority";

  /**
   * The meta-attribute that makes an operation use the parameters with which the resource was
   * started, instead of the currently configured parameters.
   */
  public static final String AS_STARTED = "as_started";

  private GraphLedgerReferences() {}

  /** Whether an action does real work, and does not just order or wait for other actions. */
  public static boolean isWork(Element action) {
    return !action.is("pseudo_event") && !action.attribute("operation", "").equals(AWAIT);
  }
}
