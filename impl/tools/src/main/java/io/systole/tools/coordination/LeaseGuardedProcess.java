package io.systole.tools.coordination;

import com.google.common.collect.ImmutableList;
import io.systole.admin.InstallationPaths;
import io.systole.client.Lease;
import io.systole.ipc.IpcException;
import io.systole.tools.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a command only while its lease is held. A separate process, the guard, kills the command
 * before the lease expires, even if this process is killed or paused.
 */
record LeaseGuardedProcess(Lease lease, long token, Terminal terminal) {
  /** Without a renewal of the lease, the command is killed after this share of the time left. */
  private static final double GUARD_SHARE = 0.9;

  /**
   * Runs the command in its own process group, and then releases the lease.
   *
   * @return the command's exit status; empty if it was stopped because the lease is lost
   */
  OptionalInt run(List<String> command, SignalShutdownHook termination) throws IOException {
    Process guard =
        new ProcessBuilder("setsid", helper("lease-guard"))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    try {
      int status = runGuarded(command, guard, termination, released);
      // Check the guard's exit status too. While this process was paused, the guard might have
      // killed the command, and this process might not know yet that the lease is lost.
      boolean killed = guard.onExit().join().exitValue() != 0;
      return killed || lease.lost().isDone() ? OptionalInt.empty() : OptionalInt.of(status);
    } finally {
      Process _ = guard.onExit().join();
      release(lease, terminal);
      released.complete(true);
    }
  }

  /** Runs the command. Afterwards the helper process {@code guard} kills leftover children. */
  private int runGuarded(
      List<String> command,
      Process guard,
      SignalShutdownHook termination,
      CompletableFuture<?> released)
      throws IOException {
    try (PrintStream orders =
        new PrintStream(guard.getOutputStream(), true, StandardCharsets.UTF_8)) {
      if (guard.getInputStream().read() < 0) {
        throw new IOException("its guard does not start");
      }
      termination.runs(() -> {
        order(orders, "TERM");
        released.join();
      });
      order(orders, "");
      lease.onRenewal(() -> order(orders, ""));
      var _ = lease.lost().thenRun(() -> order(orders, "TERM"));
      return start(command, guard).onExit().join().exitValue();
    }
  }

  static void release(Lease lease, Terminal terminal) {
    try {
      lease.close();
    } catch (IpcException e) {
      terminal.err().println("the lock is free only when its lease has expired: " + e.error());
    }
  }

  /** Starts the command. A wrapper script reports the command's process group to the guard. */
  private Process start(List<String> command, Process guard) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                ImmutableList.<String>builder()
                    .add(helper("leased-job"), "/proc/" + guard.pid() + "/fd/0")
                    .addAll(command)
                    .build())
            .inheritIO();
    builder.environment().put("SYSTOLE_FENCING_TOKEN", Long.toString(token));
    return builder.start();
  }

  private void order(PrintStream guard, String signal) {
    double seconds = Math.max(1, lease.timeLeft().toMillis() * GUARD_SHARE) / 1000;
    // Write the line in one call. The command's wrapper script also writes to the guard's input.
    guard.print(String.format(Locale.ROOT, "0 %.3f %s\n", seconds, signal));
  }

  private static String helper(String name) {
    return InstallationPaths.home().resolve("libexec").resolve(name).toString();
  }
}
