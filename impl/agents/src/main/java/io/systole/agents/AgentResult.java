package io.systole.agents;

import io.systole.kernel.PlainText;
import java.time.Duration;
import java.util.Arrays;

/**
 * The result of an operation.
 *
 * @param status whether the agent ran to its end
 * @param exitCode the agent's exit code, see {@link OcfExitCode}; codes outside of that list may
 *     come
 * @param reason the cause of a failure, for the administrator, or empty
 * @param output the agent's standard output
 * @param errors the agent's standard error
 * @param took how long it ran
 * @param report after a timeout, lines with its processes and the node's pressure; else empty
 */
public record AgentResult(
    OperationStatus status,
    int exitCode,
    String reason,
    Output output,
    Output errors,
    Duration took,
    String report) {

  public AgentResult(
      OperationStatus status,
      int exitCode,
      String reason,
      Output output,
      Output errors,
      Duration took) {
    this(status, exitCode, reason, output, errors, took, "");
  }

  /** A result of an agent that never ran. */
  public static AgentResult notRun(OperationStatus status, OcfExitCode exitCode, String reason) {
    return new AgentResult(
        status, exitCode.code(), reason, Output.NONE, Output.NONE, Duration.ZERO);
  }

  /** Whether the agent ended by itself with {@link OcfExitCode#OK}. */
  public boolean isOk() {
    return status == OperationStatus.DONE && exitCode == OcfExitCode.OK.code();
  }

  /** The same result with another reason. */
  public AgentResult withReason(String newReason) {
    return new AgentResult(status, exitCode, newReason, output, errors, took, report);
  }

  /** The same result with another status. */
  public AgentResult withStatus(OperationStatus newStatus) {
    return new AgentResult(newStatus, exitCode, reason, output, errors, took, report);
  }

  /** The same result without its standard output. */
  public AgentResult withoutOutput() {
    return new AgentResult(status, exitCode, reason, Output.NONE, errors, took, report);
  }

  /** The same result, with its report at the end of its standard error. */
  public AgentResult withReportInErrors() {
    if (report.isEmpty()) {
      return this;
    }
    String text = errors.text().isBlank() ? report : errors.text().stripTrailing() + "\n" + report;
    return new AgentResult(
        status, exitCode, reason, output, new Output(text, errors.dropped()), took);
  }

  /**
   * The result of an operation that has failed. Most agents give no exit reason, so the last line
   * of their standard error takes its place. After a timeout it shows how far the agent came.
   */
  public AgentResult explained() {
    String last = PlainText.line(AgentResults.message(errors.lastLine()));
    if (last.isEmpty() || (!reason.isEmpty() && status != OperationStatus.TIMEOUT)) {
      return this;
    }
    return withReason(reason.isEmpty() ? last : reason + "; its last line: " + last);
  }

  /** A result of the CIB in words, such as "not installed" or "timed out". */
  public static String describe(int opStatus, int exitCode) {
    return Arrays.stream(OperationStatus.values())
        .filter(status -> status.code() == opStatus && status != OperationStatus.DONE)
        .map(OperationStatus::meaning)
        .findFirst()
        .orElseGet(() -> OcfExitCode.describe(exitCode));
  }
}
