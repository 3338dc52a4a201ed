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
     * An order that does not count against {@code node-action-limit}. This is usually a probe.
     * Orders from a DC that runs an older release get this kind too.
     */
    PROBE,
    MONITOR
  }

  /** Whether the history shows the operation as pending while it runs. */
  public enum Display {
    NEVER,
    /** Show the operation as pending only if the executor can begin it at once, without queuing. */
    IF_PLACE_IS_FREE,
    ALWAYS
  }
}
