package io.systole.daemons.executor;

import io.systole.agents.AgentResult;
import io.systole.agents.ProcessOutput;
import io.systole.daemons.log.AgentLog;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.OperationOrder;
import io.systole.remote.LrmdProtocol;
import io.systole.xml.Element;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Logs the operations of one node. The lines of a remote node begin with its name. */
final class OperationResultLogger {
  private final Logger log;
  private final AgentLog agentLog;
  private final String place;

  OperationResultLogger(RoleContext context, NodeName node) {
    this.log = context.log();
    this.agentLog = new AgentLog(log);
    this.place = node.equals(context.node()) ? "" : node + ": ";
  }

  void hint(String resource, String evidence) {
    String cause = evidence.isEmpty() ? "no process was found" : evidence;
    log.info(place + resource + ": " + cause + ", so its monitor is due");
  }

  void hiccup(Element hiccup) {
    Element executed = hiccup.child("executed").orElse(hiccup);
    log.info(
        subject(executed)
            + (hiccup.has("failures")
                ? ": failure "
                    + hiccup.attribute("failures", "")
                    + " of "
                    + hiccup.attribute("limit", "")
                    + " is met by another try: "
                    + executed.attribute("exit-reason", "")
                : ": " + executed.attribute("exec-time", "") + " ms is near its timeout"));
  }

  /** Logs an agent's standard error. A recurring operation logs only text that has changed. */
  void errors(OperationOrder order, ProcessOutput errors) {
    String subject = place + order.resource() + "_" + order.operation();
    if (order.operation().isRecurring()) {
      agentLog.writeIfNew(subject, errors);
    } else {
      agentLog.write(subject, errors);
    }
  }

  void write(Element executed) {
    int code = LrmdProtocol.number(executed, "rc-code", 0);
    int status = LrmdProtocol.number(executed, "op-status", 0);
    log.log(
        Level.INFO,
        "{0}: rc {1}, status {2}, {3} ms ({4}) {5}",
        new Object[] {
          subject(executed),
          Integer.toString(code),
          Integer.toString(status),
          executed.attribute("exec-time", "0"),
          AgentResult.describe(status, code),
          executed.attribute("exit-reason", "")
        });
  }

  /** Logs an {@code <executed>} from a remote executor, with the agent's standard error. */
  void writeWithErrors(Element executed) {
    executed
        .child("errors")
        .map(errors ->
            new ProcessOutput(
                errors.text(), Math.max(0, LrmdProtocol.number(errors, "dropped", 0))))
        .ifPresent(errors -> agentLog.write(subject(executed), errors));
    write(executed);
  }

  private String subject(Element executed) {
    return place
        + String.join(
            "_",
            executed.attribute("rsc", ""),
            executed.attribute("operation", ""),
            executed.attribute("interval", ""));
  }
}
