package io.systole.agents;

import io.systole.posix.Threads;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Runs an operation in a thread instead of a process. At the timeout, this class interrupts the
 * thread and waits for it before reporting the result. Otherwise a stop could overlap with a start
 * that still runs.
 */
final class ThreadBasedOperation {

  private static final Duration GRACE = Duration.ofSeconds(5);

  private ThreadBasedOperation() {}

  @FunctionalInterface
  interface Work {
    /** Runs the operation; {@code isOver} turns true after a cancellation or the timeout. */
    AgentResult carryOut(BooleanSupplier isOver) throws InterruptedException;
  }

  /** Starts the work and returns at once. {@code what} names the operation in its result. */
  static AgentRun start(String what, Duration timeout, Work work) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    AtomicReference<AgentResult> done = new AtomicReference<>();
    AtomicBoolean cancelled = new AtomicBoolean();
    AtomicBoolean late = new AtomicBoolean();
    long started = System.nanoTime();
    Thread worker =
        // A platform thread: the D-Bus library may busy-wait, which would stall virtual threads.
        Thread.ofPlatform()
            .daemon()
            .name(what)
            .unstarted(() -> {
              try {
                done.set(work.carryOut(() -> cancelled.get() || late.get()));
              } catch (InterruptedException e) {
                // The operation was canceled or timed out. The timer thread reports that.
              } catch (RuntimeException | LinkageError e) {
                done.set(
                    AgentResult.notRun(
                        OperationStatus.ERROR, OcfExitCode.ERROR, what + " failed: " + e));
              }
            });
    try {
      Threads.start(worker);
    } catch (Threads.NoThreadException e) {
      return AgentRun.ended(
          ended(
              OperationStatus.ERROR,
              what + " could not be started: " + e.getMessage(),
              Duration.ZERO));
    }
    Thread.ofVirtual()
        .name("time of " + what)
        .start(() -> {
          boolean inTime = join(worker, timeout);
          if (!inTime) {
            late.set(true);
            worker.interrupt();
            boolean _ = join(worker, GRACE);
          }
          Duration took = Duration.ofNanos(System.nanoTime() - started);
          AgentResult known = done.get();
          result.complete(
              cancelled.get()
                  ? ended(OperationStatus.CANCELLED, what + " was cancelled", took)
                  : inTime && known != null
                      ? with(known, took)
                      : ended(OperationStatus.TIMEOUT, lateness(what, timeout), took));
        });
    return new AgentRun(
        result,
        () -> {
          cancelled.set(true);
          worker.interrupt();
        });
  }

  private static boolean join(Thread thread, Duration time) {
    try {
      return thread.join(time);
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts the thread that keeps the time", e);
    }
  }

  private static String lateness(String what, Duration timeout) {
    return String.format(
        Locale.ROOT, "%s did not end within its timeout, %d ms", what, timeout.toMillis());
  }

  private static AgentResult ended(OperationStatus status, String reason, Duration took) {
    return with(AgentResult.notRun(status, OcfExitCode.ERROR, reason), took);
  }

  private static AgentResult with(AgentResult result, Duration took) {
    return new AgentResult(
        result.status(),
        result.exitCode(),
        result.reason(),
        result.output(),
        result.errors(),
        took);
  }
}
