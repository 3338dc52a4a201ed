package io.systole.agents;

import com.google.common.collect.ImmutableSet;
import io.systole.agents.Command.Care;
import io.systole.agents.CommandResult.Aftermath;
import io.systole.agents.CommandResult.Ending;
import io.systole.posix.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Explains the timeout of an agent, and kills its remaining processes after a failure. Reading the
 * {@code /proc} files of a hung process can hang too, so a separate thread reads them.
 */
final class FailedAgentCleanup {

  /** The kill of a timed-out agent waits at most this long for the report on its processes. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  private static final Executor READERS = Threads.pool("aftercare", 0);

  private final Command command;
  private final long leader;
  private final ProcessKiller groups;
  private Aftermath aftermath = Aftermath.NONE;

  /**
   * The agent's processes just before the kill. After the kill, a child process in another session
   * could not be traced back to the agent.
   */
  private List<ProcessHandle> seen = List.of();

  FailedAgentCleanup(Command command, long leader, ProcessKiller groups) {
    this.command = command;
    this.leader = leader;
    this.groups = groups;
  }

  private record Look(List<ProcessHandle> processes, Aftermath aftermath) {}

  /** Makes the report on the agent's processes after a timeout, if the caller requested it. */
  void beforeKill() throws InterruptedException {
    if (wants(Care.EXPLAIN)) {
      Look look =
          aside(
              () -> {
                ProcessTable table = ProcessTable.now();
                return new Look(table.handlesOf(leader), TimeoutReport.of(table, leader));
              },
              LOOK,
              why ->
                  new Look(
                      List.of(), new Aftermath("", "its processes are not known: " + why, "")));
      seen = look.processes;
      aftermath = look.aftermath;
    }
  }

  /**
   * Kills a failed agent's remaining processes if {@code Care.SWEEP} was requested. Adds the
   * timeout report and the surviving processes to the result.
   */
  CommandResult after(CommandResult result) throws InterruptedException {
    boolean failed = result.ending() == Ending.TIMED_OUT || result.exitCode() != 0;
    String survivors =
        failed && wants(Care.SWEEP)
            ? aside(
                this::sweep, ProcessKiller.PATIENCE.plus(LOOK), why -> "processes (" + why + ")")
            : "";
    return new CommandResult(
        result.ending(),
        result.exitCode(),
        result.output(),
        result.errors(),
        result.took(),
        new Aftermath(aftermath.cause(), aftermath.report(), survivors));
  }

  private String sweep() throws IOException {
    List<Long> survivors = groups.killAll(this::processes, new HashSet<>(seen));
    return survivors.isEmpty() ? "" : "the processes " + survivors;
  }

  private Set<ProcessHandle> processes() throws IOException {
    Set<ProcessHandle> all = new HashSet<>(ProcessTable.now().handlesOf(leader));
    Optional<String> mark = Optional.ofNullable(command.environment().get(AgentCall.MARK));
    if (mark.isPresent()) {
      all.addAll(groups.marked(AgentCall.MARK, ImmutableSet.of(mark.get())));
    }
    return all;
  }

  private boolean wants(Care care) {
    return command.limits().care().contains(care);
  }

  private static <T> T aside(Callable<T> work, Duration limit, Function<String, T> otherwise)
      throws InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    try {
      READERS.execute(task);
      return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return otherwise.apply("/proc does not answer");
    } catch (ExecutionException e) {
      return otherwise.apply(String.valueOf(e.getCause()));
    } catch (RejectedExecutionException e) {
      return otherwise.apply("no thread is free");
    }
  }
}
