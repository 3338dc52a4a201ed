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

  /** The kind of an order. A node may collect the results of one kind, and write them together. */
  public enum Kind {
    OPERATION,
    /**
     * An order that the DC has not marked as counting against {@code node-action-limit}. A current
     * DC omits that mark only on probes; an older release omits it on all orders.
     */
    PROBE,
    MONITOR
  }

  /** When the history shows a running operation as pending. */
  public enum Display {
    NEVER,
    /** Only if the executor has spare capacity. A queued operation would wrongly seem to run. */
    IF_PLACE_IS_FREE,
    ALWAYS
  }
}
