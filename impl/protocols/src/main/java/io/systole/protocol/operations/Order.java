package io.systole.protocol.operations;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/**
 * An order of the DC on its way to an executor.
 *
 * @param to the member whose executor runs it
 * @param recorded whether its result is an entry of the history
 * @param operation the graph's {@code <rsc_op>}, which this package only carries
 */
public record Order(
    Epoch epoch,
    NodeName to,
    TransitionKey key,
    Kind kind,
    Display display,
    boolean recorded,
    Element operation) {

  /** Results of one kind may share a change of the CIB. */
  public enum Kind {
    OPERATION,
    /** Also any order of a DC without a ledger, because it keeps no place taken. */
    PROBE,
    MONITOR
  }

  /** Whether the history shows the operation as pending while it runs. */
  public enum Display {
    NEVER,
    /** The DC has not counted it, so it may wait in the executor. */
    IF_PLACE_IS_FREE,
    ALWAYS
  }
}
