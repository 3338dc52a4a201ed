package io.systole.agents;

import com.google.common.collect.ImmutableList;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the result of a command into the result of its operation. */
final class AgentResultConverter {

  /**
   * Begins the line in which an agent reports why it failed. Source: OCF Resource Agent API 1.1.
   */
  static final String EXIT_REASON_PREFIX = "ocf-exit-reason:";

  /** The length limit of an exit reason. Every node stores exit reasons in its CIB. */
  static final int MAX_REASON = 4096;

  /** The last signal before the real-time signals. Exit code 128 + N means "killed by signal N". */
  private static final int LAST_SIGNAL = 31;

  /** The prefixes of error messages from the programs that start an agent. */
  private static final ImmutableList<String> STARTERS =
      ImmutableList.of("setsid: ", "setpriv: ", "prlimit: failed to execute");

  /** The exit code of setsid, setpriv or prlimit if the agent exists but cannot be run. */
  private static final int CANNOT_RUN = 126;

  private static final int NOT_FOUND = 127;

  /** Matches the prefix, such as time and process id, that OCF libraries put before a log level. */
  private static final Pattern LOG_PREFIX =
      Pattern.compile(
          "^.{0,300}?\\[\\d+\\]:\\s.{0,40}?(?=(CRIT|CRITICAL|ERROR|WARNING|INFO|DEBUG): )");

  private AgentResultConverter() {}

  /**
   * Converts a command's result. If processes of a failed agent survive SIGKILL, the status is
   * {@code ERROR_HARD}, which prevents a retry while they are still running.
   */
  static AgentResult of(CommandResult command, String what) {
    AgentResult plain = ended(command, what);
    CommandResult.Aftermath aftermath = command.aftermath();
    if (aftermath.equals(CommandResult.Aftermath.NONE)) {
      return plain;
    }
    boolean lingers = !aftermath.survivors().isEmpty();
    String reason =
        Stream.of(
                plain.reason(),
                aftermath.cause(),
                lingers
                    ? "it has left " + aftermath.survivors() + ", which SIGKILL does not end"
                    : "")
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("; "));
    return new AgentResult(
        lingers ? OperationStatus.ERROR_HARD : plain.status(),
        plain.exitCode(),
        shortened(reason),
        plain.output(),
        plain.errors(),
        plain.took(),
        aftermath.report());
  }

  private static AgentResult ended(CommandResult command, String what) {
    return switch (command.ending()) {
      case EXITED -> exited(command, what);
      case TIMED_OUT ->
          with(
              command,
              OperationStatus.TIMEOUT,
              OcfExitCode.ERROR,
              String.format(
                  Locale.ROOT,
                  "%s did not end within its timeout, %d ms, and was killed",
                  what,
                  command.took().toMillis()));
      case CANCELLED ->
          with(command, OperationStatus.CANCELLED, OcfExitCode.ERROR, what + " was cancelled");
      case NOT_STARTED ->
          with(
              command,
              OperationStatus.ERROR,
              OcfExitCode.ERROR,
              what + " could not be started: " + command.errors().text());
    };
  }

  private static AgentResult exited(CommandResult command, String what) {
    int code = command.exitCode();
    boolean neverRan = STARTERS.stream().anyMatch(command.errors().text()::startsWith);
    if (neverRan && code == NOT_FOUND) {
      return with(
          command,
          OperationStatus.NOT_INSTALLED,
          OcfExitCode.NOT_INSTALLED,
          what + " could not be run: the interpreter that its first line names is not installed");
    }
    if (neverRan && code == CANNOT_RUN) {
      return with(
          command,
          OperationStatus.ERROR,
          OcfExitCode.INSUFFICIENT_PRIVILEGES,
          what + " could not be run: " + command.errors().text().strip());
    }
    if (code > 128 && code <= 128 + LAST_SIGNAL) {
      return with(
          command,
          OperationStatus.ERROR,
          OcfExitCode.ERROR,
          String.format(Locale.ROOT, "%s was ended by signal %d", what, code - 128));
    }
    return new AgentResult(
        OperationStatus.DONE,
        code,
        exitReason(command.errors().text()),
        command.output(),
        command.errors(),
        command.took());
  }

  private static AgentResult with(
      CommandResult command, OperationStatus status, OcfExitCode code, String reason) {
    return new AgentResult(
        status, code.code(), shortened(reason), command.output(), command.errors(), command.took());
  }

  static String exitReason(String errors) {
    return errors
        .lines()
        .filter(line -> line.startsWith(EXIT_REASON_PREFIX))
        .reduce((earlier, later) -> later)
        .map(line -> shortened(line.substring(EXIT_REASON_PREFIX.length()).strip()))
        .orElse("");
  }

  /** Removes the prefix, such as time and process id, from a line of an agent's log. */
  static String message(String line) {
    return LOG_PREFIX.matcher(line).replaceFirst("");
  }

  private static String shortened(String reason) {
    if (reason.length() <= MAX_REASON) {
      return reason;
    }
    int end =
        Character.isHighSurrogate(reason.charAt(MAX_REASON - 1)) ? MAX_REASON - 1 : MAX_REASON;
    return reason.substring(0, end);
  }
}
