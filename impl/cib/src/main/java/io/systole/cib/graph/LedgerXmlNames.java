package io.systole.cib.graph;

import io.systole.xml.Element;

/** The XML names that Systole adds to Pacemaker's graph, so that a plan can use the ledger. */
public final class LedgerXmlNames {
  /**
   * The name of an action that only waits for a running operation. The action is a {@code
   * <crm_event>} that names a ledger entry. It ends at once if that entry does not exist.
   */
  public static final String AWAIT = "await";

  /**
   * The name of a pseudo action that removes entries from the ledger. Each of its {@link #ENTRY}
   * children names one such entry.
   */
  public static final String RELEASE = "release";

  /** The name of a pseudo action whose {@code <duty>} children replace the ledger's duties. */
  public static final String OWE = "owe";

  /** The name of a pseudo action that removes its {@code <duty>} children from the ledger. */
  public static final String DISCHARGE = "discharge";

  /** The tag of an element by which an action of the graph refers to a ledger entry. */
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

  /** The XML attribute that keeps an ended operation in the ledger until the plan removes it. */
  public static final String KEPT = "kept";

  /**
   * The XML attribute that exempts an operation from the limits on concurrent operations. It is set
   * if the loss of quorum or of a ticket has caused the operation.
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

  private LedgerXmlNames() {}

  /** Whether an action does real work, and does not just order or wait for other actions. */
  public static boolean isWork(Element action) {
    return !action.is("pseudo_event") && !action.attribute("operation", "").equals(AWAIT);
  }
}
