package io.systole.agents;

import java.time.Duration;

/**
 * The result of a command.
 *
 * @param exitCode valid only if {@code ending} is {@code EXITED}. If a signal killed the process,
 *     the code is 128 plus the signal's number
 * @param output the command's standard output
 * @param errors the command's standard error
 * @param took the command's run time
 */
public record CommandResult(
    Ending ending,
    int exitCode,
    ProcessOutput output,
    ProcessOutput errors,
    Duration took,
    Aftermath aftermath) {

  public CommandResult(
      Ending ending, int exitCode, ProcessOutput output, ProcessOutput errors, Duration took) {
    this(ending, exitCode, output, errors, took, Aftermath.NONE);
  }

  CommandResult with(ProcessOutput newOutput, ProcessOutput newErrors) {
    return new CommandResult(ending, exitCode, newOutput, newErrors, took, aftermath);
  }

  /**
   * The results of the extra diagnosis and cleanup of a command. Each text may be empty.
   *
   * @param cause the cause of a timeout, such as "psql waited 58 s for the disk"
   * @param report lines on the command's processes and the node's load at the timeout
   * @param survivors the command's processes that the cleanup could not kill
   */
  public record Aftermath(String cause, String report, String survivors) {
    static final Aftermath NONE = new Aftermath("", "", "");
  }

  /** Why a command ended. */
  public enum Ending {
    /** The command ended by itself, or by a signal from another process. */
    EXITED,

    /** The command was killed at its timeout. */
    TIMED_OUT,

    /** The caller cancelled the command. */
    CANCELLED,

    /** The command never began; {@link CommandResult#errors} has the reason. */
    NOT_STARTED
  }
}
