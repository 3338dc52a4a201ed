package io.systole.agents;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs a fence agent, and retries after failures. All attempts share one timeout. */
final class FenceRetries {

  /** The exit code with which a fence agent reports that the target has no power. */
  static final int POWER_IS_OFF = 2;

  private final FenceCall call;
  private final Path program;
  private final Commands commandOf;
  private final CommandRunner commands;
  private final Duration timeout;
  private final long started = System.nanoTime();
  private boolean cancelled;
  private @Nullable CommandRun current;

  FenceRetries(FenceCall call, Path program, Commands commandOf, CommandRunner commands) {
    this.call = call;
    this.program = program;
    this.commandOf = commandOf;
    this.commands = commands;
    this.timeout = call.device().timeout(call.action(), call.timeout());
  }

  /** Makes the command of one try, or fails because the agent is not installed. */
  @FunctionalInterface
  interface Commands {
    Command of(FenceCall call, Path program, Duration timeout) throws AgentException;
  }

  CompletableFuture<AgentResult> begin() {
    // Use another thread: building the command may run the agent to get its metadata.
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    Thread.ofVirtual().name("fence " + call.device().id()).start(() -> result.complete(all()));
    return result;
  }

  synchronized void cancel() {
    cancelled = true;
    if (current != null) {
      current.cancel();
    }
  }

  private AgentResult all() {
    AgentResult result = one();
    int tries = call.device().tries(call.action());
    for (int tried = 1; tried < tries && isWorthAnother(result); tried++) {
      result = one();
    }
    return result;
  }

  private boolean isWorthAnother(AgentResult result) {
    return result.status() == OperationStatus.DONE && !isAnswer(result) && left().isPositive();
  }

  private boolean isAnswer(AgentResult result) {
    return result.isOk()
        || (call.action() == FenceAction.STATUS && result.exitCode() == POWER_IS_OFF);
  }

  private AgentResult one() {
    Command command;
    try {
      command = commandOf.of(call, program, left());
    } catch (AgentException e) {
      return AgentResult.notRun(
          OperationStatus.NOT_INSTALLED, OcfExitCode.NOT_INSTALLED, String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      return AgentResult.notRun(
          OperationStatus.ERROR, OcfExitCode.NOT_CONFIGURED, String.valueOf(e.getMessage()));
    }
    CommandRun run;
    synchronized (this) {
      run = commands.start(command);
      current = run;
      if (cancelled) {
        run.cancel();
      }
    }
    return explained(AgentResultConverter.of(run.result().join(), what()));
  }

  private Duration left() {
    return timeout.minusNanos(System.nanoTime() - started);
  }

  private String what() {
    return call.action()
        + call.target().map(target -> " of " + target.node()).orElse("")
        + " by "
        + call.device().id()
        + " ("
        + call.device().agent()
        + ")";
  }

  private AgentResult explained(AgentResult result) {
    if (isAnswer(result) || !result.reason().isEmpty()) {
      return result;
    }
    String last = result.errors().lastLine();
    String reason =
        String.format(
            Locale.ROOT,
            "%s failed with exit code %d%s",
            what(),
            result.exitCode(),
            last.isEmpty() ? "" : ": " + last);
    return result.withReason(reason);
  }
}
