package io.systole.protocol.operations;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/**
 * An order of the DC on its way to an executor.
 *
 * @param to the member whose executor runs the operation
 * @param recorded whether the result becomes an entry of the history
 * @param operation the graph's {@code <rsc_op>}, which this package passes on unread
 */
public record Order(
    Epoch epoch,
    NodeName to,
    TransitionKey key,
    Kind kind,
    Display display,
    boolean recorded,
    Element operation) {

  /** The kind of an order. Results of one kind may share a change of the CIB. */
  public enum Kind {
    OPERATION,
    /** A probe, which the DC's limits don't count. Also any order from a DC without a ledger. */
    PROBE,
    MONITOR
  }

  /** Whether the history shows the operation as pending while it runs. */
  public enum Display {
    NEVER,
    /** Pending only if the executor has spare capacity. Otherwise the order might be queued. */
    IF_PLACE_IS_FREE,
    ALWAYS
  }
}
