package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.daemons.runtime.DaemonExitCode;
import io.systole.node.disk.LocalDisk;
import io.systole.posix.PrivateFiles;
import io.systole.posix.ProcessStatus;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Logger;

/** A process that serves a role: a child of this supervisor, or adopted from an earlier one. */
final class RoleProcess implements OperatingSystem.Supervised {

  private static final String DUMP = "kill -QUIT $1; kill -CONT $1";

  /** A role that exits with one of these statuses is not restarted, since it would fail again. */
  private static final ImmutableSet<Integer> STAY_ENDED =
      ImmutableSet.of(
          DaemonExitCode.USAGE.status(),
          DaemonExitCode.CONFIGURATION.status(),
          DaemonExitCode.FENCED.status());

  /** The exit status of a JVM that ends because of {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  /** The exit statuses of a process that SIGILL, SIGABRT, SIGBUS or SIGSEGV has killed. */
  private static final ImmutableSet<Integer> CRASHES = ImmutableSet.of(132, 134, 135, 139);

  private static final Path SETSID = Path.of("/usr/bin/setsid");

  private final ProcessHandle handle;
  private final Optional<Process> child;

  private RoleProcess(ProcessHandle handle, Optional<Process> child) {
    this.handle = handle;
    this.child = child;
  }

  /** Keeps a daemon from opening its log file. The supervisor redirects the output instead. */
  static final String NO_LOG_FILE = "--no-log-file";

  /**
   * Starts a process whose output is appended to {@code log}. If the log's disk fails or hangs, the
   * process inherits the supervisor's output, and opens its log itself once the disk works.
   */
  static RoleProcess launch(ImmutableList<String> command, Path log) throws IOException {
    try {
      Path _ =
          new LocalDisk()
              .inTime(() -> {
                PrivateFiles.log(log);
                return log;
              });
    } catch (IOException e) {
      Logger.getLogger("io.systole.supervisor").warning("can't open " + log + ": " + e);
      return launch(
          command.stream().filter(word -> !word.equals(NO_LOG_FILE)).toList(),
          ProcessBuilder.Redirect.INHERIT);
    }
    return launch(command, ProcessBuilder.Redirect.appendTo(log.toFile()));
  }

  private static RoleProcess launch(List<String> command, ProcessBuilder.Redirect output)
      throws IOException {
    ImmutableList.Builder<String> line = ImmutableList.builder();
    if (Files.isExecutable(SETSID)) {
      // In a new session, the role does not receive Ctrl-C from the terminal. Only the supervisor
      // does, and stops the roles in order. setsid executes the role without changing the pid.
      line.add(SETSID.toString());
    }
    Process process =
        new ProcessBuilder(line.addAll(command).build())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(output)
            .start();
    return new RoleProcess(process.toHandle(), Optional.of(process));
  }

  static Optional<RoleProcess> adopt(long pid) {
    return ProcessHandle.of(pid)
        .map(handle -> new RoleProcess(handle, Optional.empty()))
        .filter(RoleProcess::isAlive);
  }

  @Override
  public long pid() {
    return handle.pid();
  }

  /** Whether the process is alive. A zombie counts as ended. */
  @Override
  public boolean isAlive() {
    return handle.isAlive() && stat().filter(ProcessStatus::dead).isEmpty();
  }

  /** Reads /proc directly. The JDK's query also reads the command line, which can block. */
  @Override
  public Optional<Duration> processorTime() {
    return stat().map(ProcessStatus::processorTime);
  }

  @Override
  public void onExit(Consumer<RoleProcessExit> heard) {
    // Process.onExit would start a thread only at the exit, when that may be impossible.
    child.ifPresent(process ->
        Thread.ofVirtual()
            .name("end of " + pid())
            .start(() -> heard.accept(explain(status(process)))));
  }

  private static int status(Process process) {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts the wait for a process", e);
    }
  }

  /** Whether the JVM itself has crashed, which a class archive can cause. */
  boolean hasCrashed() {
    return child
        .filter(process -> !process.isAlive() && CRASHES.contains(process.exitValue()))
        .isPresent();
  }

  @Override
  public boolean isChild() {
    return child.isPresent();
  }

  /** Uses the process handle, which guards against a reused process id. */
  @Override
  public void terminate() {
    boolean _ = handle.destroy();
  }

  @Override
  public void kill() {
    boolean _ = handle.destroyForcibly();
  }

  /** Sends SIGQUIT, which makes a JVM write its stacks, and SIGCONT in case it is suspended. */
  @Override
  public void dumpStacks() throws IOException {
    if (isAlive()) {
      // The JDK cannot send SIGQUIT or SIGCONT, and /bin/sh is faster than loading a library.
      Process kill = new ProcessBuilder("/bin/sh", "-c", DUMP, "sh", Long.toString(pid())).start();
      int _ = status(kill);
    }
  }

  private Optional<ProcessStatus> stat() {
    try {
      return ProcessStatus.of(pid());
    } catch (IOException e) {
      // This system has no such /proc file, so the callers rely on the process handle.
      return Optional.empty();
    }
  }

  private static RoleProcessExit explain(int status) {
    boolean misconfigured = STAY_ENDED.contains(status);
    String how = status > 128 ? "killed by signal " + (status - 128) : "exit status " + status;
    return new RoleProcessExit(
        status == OUT_OF_MEMORY
            ? how + ", out of memory; give the daemons more with -Xmx in SYSTOLE_JVM_OPTIONS"
            : how,
        misconfigured);
  }
}
