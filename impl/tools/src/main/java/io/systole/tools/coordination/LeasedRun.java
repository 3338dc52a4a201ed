package io.systole.tools.coordination;

import com.google.common.collect.ImmutableList;
import io.systole.admin.Image;
import io.systole.client.Lease;
import io.systole.ipc.IpcException;
import io.systole.tools.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs a command only while its lease is held. A guard process kills it if this process is killed
 * or paused.
 */
record LeasedRun(Lease lease, long token) {
  /** The part of the lease's remaining time after which the guard kills. */
  private static final double GUARD_SHARE = 0.9;

  /**
   * Runs it in a process group of its own, and gives the lease back.
   *
   * @return its status; empty if it was stopped because the lease is lost
   */
  OptionalInt run(List<String> command, Terminal terminal) throws IOException {
    Process guard =
        new ProcessBuilder("setsid", Image.home().resolve("libexec/lease-guard").toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    ProcessBuilder builder =
        new ProcessBuilder(
                ImmutableList.<String>builder().add("setsid", "--").addAll(command).build())
            .inheritIO();
    builder.environment().put("SYSTOLE_FENCING_TOKEN", Long.toString(token));
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    try (PrintStream orders =
        new PrintStream(guard.getOutputStream(), true, StandardCharsets.UTF_8)) {
      if (guard.getInputStream().read() < 0) {
        throw new IOException("its guard does not start");
      }
      Process child = builder.start();
      Consumer<String> order =
          signal ->
              orders.printf(
                  Locale.ROOT,
                  "%d %.3f %s%n",
                  child.pid(),
                  Math.max(1, lease.timeLeft().toMillis() * GUARD_SHARE) / 1000,
                  signal);
      order.accept("");
      lease.onRenewal(() -> order.accept(""));
      var _ = lease.lost().thenRun(() -> order.accept("TERM"));
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                order.accept("TERM");
                released.join();
              }));
      int status = child.onExit().join().exitValue();
      return lease.lost().isDone() ? OptionalInt.empty() : OptionalInt.of(status);
    } finally {
      // The end of its input makes the guard kill what the command has left.
      Process _ = guard.onExit().join();
      release(terminal);
      released.complete(true);
    }
  }

  private void release(Terminal terminal) {
    try {
      lease.close();
    } catch (IpcException e) {
      terminal.err().println("the lock is free only when its lease has expired: " + e.error());
    }
  }
}
