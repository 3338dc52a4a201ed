package io.systole.conformance.run;

import io.systole.kernel.OcfResult;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;

/** Converts an order for an executor to one form, whether a trace has XML or a record. */
final class TracedOrderReader {

  private TracedOrderReader() {}

  static TraceValue ofRecord(TraceValue order) {
    return order.only("resource", "agent", "operation", "parameters");
  }

  /** Parses an {@code <rsc_op>}. Invalid input yields a value that equals no valid order. */
  static TraceValue ofXml(TraceValue operation) {
    try {
      return ofRecord(
          new TraceValue(
              Json.parse(CanonicalJson.json(OperationOrder.parse(Xml.parse(operation.text()))))));
    } catch (XmlException | JsonException | IllegalArgumentException _) {
      return TraceValue.of("invalid", operation);
    }
  }

  static boolean isProbe(TraceValue order) {
    return order.at("operation", "name").is("monitor")
        && order.at("operation", "intervalMillis").number() == 0;
  }

  /** Whether an operation succeeded. For a monitor, this means that the resource runs. */
  static boolean hasEndedWell(TraceValue entry) {
    long rc = entry.at("outcome", "rcCode").number();
    return entry.at("outcome", "opStatus").number() == Outcome.DONE
        && (rc == OcfResult.OK || rc == OcfResult.DEGRADED);
  }
}
