package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.agents.CommandResult.Ending;
import io.systole.posix.ProcessSpawner;
import io.systole.posix.Threads;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs each program in a new session and process group, so that the program and its child processes
 * can be killed together.
 *
 * <p>A run ends when the program's first process ends. The runner does not wait for background
 * processes, even if they keep the output open. Safe to use from any thread.
 */
public final class CommandRunner {

  /** Runs a program in a new session, so that the process group's id is the program's pid. */
  private static final String SETSID = "/usr/bin/setsid";

  /** The search path of agents, unless their configured environment has another. */
  public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** Agents expect tools to print in the C locale. UTF-8 preserves non-ASCII names. */
  private static final String LOCALE = "C.UTF-8";

  private static final ImmutableMap<String, String> COMMON = common();

  private static final Duration KILL_GRACE = Duration.ofSeconds(5);

  /** The output is first read after this delay. Most agents end sooner, with little output. */
  private static final long FIRST_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final long SHORTEST_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long LONGEST_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Platform threads wait for the programs, since virtual threads cost more CPU time. */
  private static final Executor WATCHERS = Threads.pool("command", 0);

  private final ProcessKiller groups;
  private final boolean direct;
  private final LongSupplier nanos;

  public CommandRunner(ProcessKiller groups) {
    this(groups, /* direct= */ false, System::nanoTime);
  }

  CommandRunner(ProcessKiller groups, boolean direct, LongSupplier nanos) {
    this.groups = groups;
    this.direct = direct;
    this.nanos = nanos;
  }

  /**
   * Creates a runner that uses posix_spawn. Starting the first command is slower, but all later
   * commands start much faster.
   */
  public static CommandRunner forManyStarts(ProcessKiller groups) {
    return new CommandRunner(groups, /* direct= */ true, System::nanoTime);
  }

  /** A command that can be started any number of times. */
  static final class Launch {

    private final Command command;
    private volatile Optional<ProcessSpawner> spawn = Optional.empty();

    Launch(Command command) {
      this.command = command;
    }

    /** Starts the command with posix_spawn; empty if that is not possible, or has failed. */
    private Optional<Process> startDirectly() throws IOException {
      if (spawn.isEmpty() && command.input().isEmpty()) {
        spawn = ProcessSpawner.of(ordinary(command.argv()), environment(command));
      }
      return spawn.flatMap(ProcessSpawner::start);
    }
  }

  /** Starts a command and returns at once; see {@link CommandRun#result}. */
  public CommandRun start(Command command) {
    return start(new Launch(command));
  }

  CommandRun start(Launch launch) {
    CommandRun run = new CommandRun(groups, nanos);
    try {
      WATCHERS.execute(() -> run.ended(carryOut(launch, run)));
    } catch (RejectedExecutionException e) {
      run.ended(notStarted(e, nanos.getAsLong()));
    }
    return run;
  }

  public CommandResult run(Command command) {
    return start(command).result().join();
  }

  private CommandResult carryOut(Launch launch, CommandRun run) {
    long started = nanos.getAsLong();
    try {
      Optional<Process> spawned = direct ? launch.startDirectly() : Optional.empty();
      // If posix_spawn was not used or has failed, builder() starts the command through setsid.
      // That program can also run a script without #!, and prints the reason for a failed start.
      Process process = spawned.isPresent() ? spawned.get() : builder(launch.command).start();
      run.started(process);
      return carryOut(launch.command, run, process, started);
    } catch (IOException | RuntimeException e) {
      return notStarted(e, started);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return notStarted(e, started);
    }
  }

  private CommandResult carryOut(Command command, CommandRun run, Process process, long started)
      throws IOException, InterruptedException {
    try (InputStream output = process.getInputStream();
        InputStream errors = process.getErrorStream()) {
      give(process, command.input());
      int kept = command.limits().keptBytes();
      return new Watch(process, started, new OutputTail(output, kept), new OutputTail(errors, kept))
          .until(command, run);
    } finally {
      if (process.isAlive()) {
        groups.kill(process);
        var _ = process.onExit(); // so that it is reaped, whenever it ends
      }
    }
  }

  private static ImmutableList<String> ordinary(ImmutableList<String> argv) throws IOException {
    return ImmutableList.<String>builder().addAll(ProcessLimitsReset.prefix()).addAll(argv).build();
  }

  private static Map<String, String> environment(Command command) {
    Map<String, String> environment = new LinkedHashMap<>(COMMON);
    environment.putAll(command.environment());
    return environment;
  }

  private static ProcessBuilder builder(Command command) throws IOException {
    ImmutableList<String> argv =
        ImmutableList.<String>builder().add(SETSID).addAll(command.argv()).build();
    ProcessBuilder builder = new ProcessBuilder(ordinary(argv)).directory(new File("/"));
    builder.environment().clear();
    builder.environment().putAll(environment(command));
    return builder;
  }

  private static ImmutableMap<String, String> common() {
    return ImmutableMap.<String, String>builder()
        .put("HOME", System.getProperty("user.home"))
        .putAll(InheritedVariables.of(System.getenv()))
        .put("PATH", PATH)
        .put("LANG", LOCALE)
        .put("LC_ALL", LOCALE)
        .buildKeepingLast();
  }

  private static void give(Process process, String input) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException endedBeforeReading) {
      // The program did not read its input. That is allowed; the exit code decides the result.
    }
  }

  private CommandResult notStarted(Exception reason, long started) {
    return new CommandResult(
        Ending.NOT_STARTED,
        -1,
        ProcessOutput.NONE,
        new ProcessOutput(String.valueOf(reason.getMessage()), 0),
        since(started));
  }

  private Duration since(long started) {
    return Duration.ofNanos(nanos.getAsLong() - started);
  }

  /** Waits for one process while keeping its pipes empty, without ever blocking on them. */
  private final class Watch {

    private final Process process;
    private final long started;
    private final OutputTail output;
    private final OutputTail errors;

    Watch(Process process, long started, OutputTail output, OutputTail errors) {
      this.process = process;
      this.started = started;
      this.output = output;
      this.errors = errors;
    }

    CommandResult until(Command command, CommandRun run) throws IOException, InterruptedException {
      Duration timeout = command.limits().timeout();
      FailedAgentCleanup care = new FailedAgentCleanup(command, process.pid(), groups);
      // Limit the timeout, since a huge configured value would overflow the deadline.
      long deadline = started + Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 2);
      long look = Math.min(FIRST_LOOK_NANOS, deadline - started);
      long paused = 0;
      boolean timedOut = false;
      while (!process.waitFor(look, TimeUnit.NANOSECONDS)) {
        look = drain() ? SHORTEST_LOOK_NANOS : Math.min(2 * look, LONGEST_LOOK_NANOS);
        paused = timedOut ? paused : run.pauses().totalNanos();
        long left = deadline + paused - nanos.getAsLong();
        if (!timedOut && left <= 0) {
          timedOut = true;
          care.beforeKill();
          groups.kill(process);
        } else if (left < -KILL_GRACE.toNanos()) {
          break;
        }
        look = left > 0 ? Math.min(look, Math.max(left, SHORTEST_LOOK_NANOS)) : look;
      }
      drain();
      return care.after(ended(timedOut, run));
    }

    private boolean drain() throws IOException {
      boolean some = output.drain();
      return errors.drain() || some;
    }

    private CommandResult ended(boolean timedOut, CommandRun run) {
      Ending ending =
          timedOut ? Ending.TIMED_OUT : run.isCancelled() ? Ending.CANCELLED : Ending.EXITED;
      int exitCode = process.isAlive() ? -1 : process.exitValue();
      return new CommandResult(ending, exitCode, output.kept(), errors.kept(), since(started));
    }
  }
}
