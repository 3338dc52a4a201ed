package io.systole.daemons.executor;

import io.systole.agents.AgentResult;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.ProcessOutput;
import io.systole.kernel.PlainText;
import io.systole.remote.LrmdProtocol;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Arrays;

/** The result of an agent as a remote executor reports it. */
final class RemoteAgentResults {
  private RemoteAgentResults() {}

  static Element write(AgentResult result) {
    return Element.builder("lrmd_notify")
        .attribute(LrmdProtocol.OPERATION, "lrmd_rsc_exec")
        .attribute("lrmd_exec_rc", result.exitCode())
        .attribute("lrmd_exec_op_status", result.status().code())
        .attribute("lrmd_rsc_exit_reason", result.reason())
        .attribute("lrmd_rsc_output", result.output().text() + result.errors().text())
        .attribute("lrmd_exec_time", result.took().toMillis())
        .build();
  }

  /**
   * Reads a result. The statuses "cancelled" and "pending" become errors: the agent may already
   * have changed the resource, so the cluster must not assume that nothing happened.
   */
  static AgentResult read(Element told) {
    int code = LrmdProtocol.number(told, "lrmd_exec_op_status", OperationStatus.ERROR.code());
    OperationStatus status =
        Arrays.stream(OperationStatus.values())
            .filter(known ->
                known.code() == code
                    && known != OperationStatus.CANCELLED
                    && known != OperationStatus.PENDING)
            .findFirst()
            .orElse(OperationStatus.ERROR);
    return new AgentResult(
        status,
        LrmdProtocol.number(told, "lrmd_exec_rc", OcfExitCode.ERROR.code()),
        PlainText.line(told.attribute("lrmd_rsc_exit_reason", "")),
        ProcessOutput.NONE,
        // Treat all output as standard error, where agents log: the protocol merges both streams.
        new ProcessOutput(told.attribute("lrmd_rsc_output", ""), 0),
        Duration.ofMillis(Math.max(0, LrmdProtocol.number(told, "lrmd_exec_time", 0))));
  }
}
