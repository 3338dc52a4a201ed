package io.systole.agents;

import io.systole.kernel.PlainText;
import java.time.Duration;
import java.util.Arrays;

/**
 * The result of an operation.
 *
 * @param status whether the agent ran to its end
 * @param exitCode the agent's exit code, which may also be outside of {@link OcfExitCode}
 * @param reason the cause of a failure, for the administrator, or empty
 * @param report after a timeout, the agent's processes and how loaded the node was; else empty
 */
public record AgentResult(
    OperationStatus status,
    int exitCode,
    String reason,
    ProcessOutput output,
    ProcessOutput errors,
    Duration took,
    String report) {

  public AgentResult(
      OperationStatus status,
      int exitCode,
      String reason,
      ProcessOutput output,
      ProcessOutput errors,
      Duration took) {
    this(status, exitCode, reason, output, errors, took, "");
  }

  public static AgentResult notRun(OperationStatus status, OcfExitCode exitCode, String reason) {
    return new AgentResult(
        status, exitCode.code(), reason, ProcessOutput.NONE, ProcessOutput.NONE, Duration.ZERO);
  }

  /** Whether the agent ended by itself with {@link OcfExitCode#OK}. */
  public boolean isOk() {
    return status == OperationStatus.DONE && exitCode == OcfExitCode.OK.code();
  }

  public AgentResult withReason(String newReason) {
    return new AgentResult(status, exitCode, newReason, output, errors, took, report);
  }

  public AgentResult withStatus(OperationStatus newStatus) {
    return new AgentResult(newStatus, exitCode, reason, output, errors, took, report);
  }

  public AgentResult withoutOutput() {
    return new AgentResult(status, exitCode, reason, ProcessOutput.NONE, errors, took, report);
  }

  /** Returns a copy with the timeout report moved to the end of the agent's standard error. */
  public AgentResult withReportInErrors() {
    if (report.isEmpty()) {
      return this;
    }
    String text = errors.text().isBlank() ? report : errors.text().stripTrailing() + "\n" + report;
    return new AgentResult(
        status, exitCode, reason, output, new ProcessOutput(text, errors.dropped()), took);
  }

  /**
   * Uses the last line of standard error as the reason of a failure, since most agents give no exit
   * reason. After a timeout, the line is appended to the reason to show how far the agent came.
   */
  public AgentResult explained() {
    String last = PlainText.line(AgentResultConverter.message(errors.lastLine()));
    if (last.isEmpty() || (!reason.isEmpty() && status != OperationStatus.TIMEOUT)) {
      return this;
    }
    return withReason(reason.isEmpty() ? last : reason + "; its last line: " + last);
  }

  /** Describes the result codes of the CIB in words, such as "not installed" or "timed out". */
  public static String describe(int opStatus, int exitCode) {
    return Arrays.stream(OperationStatus.values())
        .filter(status -> status.code() == opStatus && status != OperationStatus.DONE)
        .map(OperationStatus::meaning)
        .findFirst()
        .orElseGet(() -> OcfExitCode.describe(exitCode));
  }
}
