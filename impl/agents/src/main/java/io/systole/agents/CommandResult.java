package io.systole.agents;

import java.time.Duration;

/**
 * How a command ended.
 *
 * @param ending why it ended
 * @param exitCode as the shell counts: 128 and the signal's number for a process that was killed;
 *     meaningful only if it exited
 * @param output what it wrote to its standard output
 * @param errors what it wrote to its standard error
 * @param took from start to end
 */
public record CommandResult(
    Ending ending, int exitCode, Output output, Output errors, Duration took, Aftermath aftermath) {

  public CommandResult(Ending ending, int exitCode, Output output, Output errors, Duration took) {
    this(ending, exitCode, output, errors, took, Aftermath.NONE);
  }

  CommandResult with(Output newOutput, Output newErrors) {
    return new CommandResult(ending, exitCode, newOutput, newErrors, took, aftermath);
  }

  /**
   * The findings of {@link Command.Care}. Each text may be empty.
   *
   * @param cause of a timeout, such as "psql waited 58 s for the disk"
   * @param report lines with the processes and the pressure at the timeout
   * @param survivors the processes that a sweep has not ended
   */
  public record Aftermath(String cause, String report, String survivors) {
    static final Aftermath NONE = new Aftermath("", "", "");
  }

  /** Why a command ended. */
  public enum Ending {
    /** By itself, or by a signal of somebody else. */
    EXITED,

    /** Its time was over. */
    TIMED_OUT,

    /** Whoever had started it wanted it to end. */
    CANCELLED,

    /** It never began; {@link CommandResult#errors} has the reason. */
    NOT_STARTED
  }
}
