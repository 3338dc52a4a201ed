package io.systole.cib.graph;

import io.systole.xml.Element;

/** The additions to Pacemaker's graph by which a plan for a live cluster refers to the ledger. */
public final class GraphLedgerReferences {
  /**
   * The operation of a {@code <crm_event>} that ends when the ledger entry {@link #INTENT} has
   * ended, or at once if there is no such entry.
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
   * The {@code operation} of a {@code <pseudo_event>} that removes from the ledger the duties in
   * its {@code <duty>} children.
   */
  public static final String DISCHARGE = "discharge";

  /** The element that names a ledger entry, by its {@link #INTENT} or {@link #ACTION}. */
  public static final String ENTRY = "entry";

  /** The attribute by which a graph names a ledger entry. Its value is the transition key. */
  public static final String INTENT = "intent";

  /** The attribute that refers to another action of the same graph, by the action's id. */
  public static final String ACTION = "action";

  /**
   * Marks an {@link #AWAIT} or an operation whose consequences the scheduler could not foresee. The
   * DC plans again when that action has ended.
   */
  public static final String REPLANS = "replans";

  /** Marks an {@code <rsc_op>} whose ledger entry stays until a {@link #RELEASE}. */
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

  /** Whether an action of a graph runs an operation, fences or cleans up. */
  public static boolean isWork(Element action) {
    return !action.is("pseudo_event") && !action.attribute("operation", "").equals(AWAIT);
  }
}
