package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Threads when the system has none to give, and the end of a process that has lost one. */
@Timeout(300)
final class ThreadsTest {
  private final AtomicBoolean exhausted = new AtomicBoolean();

  private Thread thread(Runnable task) {
    if (exhausted.get()) {
      throw new OutOfMemoryError("unable to create native thread");
    }
    return Thread.ofPlatform().daemon().unstarted(task);
  }

  @Test
  void aKeptThreadExistsBeforeItsFirstTask() {
    ThreadPoolExecutor kept = Threads.kept("test");
    assertEquals(1, kept.getPoolSize());
    kept.shutdown();
  }

  @Test
  void aLackOfThreadsRefusesOneRequest() {
    exhausted.set(true);
    // No system has a stack of this size.
    Thread impossible = Thread.ofPlatform().stackSize(1L << 60).unstarted(() -> {});
    assertThrows(Threads.NoThreadException.class, () -> Threads.start(impossible));
    Executor pool = Threads.pool(this::thread, 0);
    assertThrows(RejectedExecutionException.class, () -> pool.execute(() -> {}));
    exhausted.set(false);
    assertEquals("done", CompletableFuture.supplyAsync(() -> "done", pool).join());
  }

  @ParameterizedTest
  @CsvSource({"platform, 70", "virtual, 0"})
  void aProcessEndsWithItsThreadAlsoIfItCannotLog(String kind, int status) throws Exception {
    Process process =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                Failing.class.getName(),
                kind)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertEquals(status, process.waitFor());
  }

  /** Ends with 0 if it survives the failure of a thread. */
  static final class Failing {
    private Failing() {}

    public static void main(String[] arguments) throws InterruptedException {
      ProcessHalt.onUncaught(_ -> ProcessHalt.after(Failing::fail, 70));
      (arguments[0].equals("virtual") ? Thread.ofVirtual() : Thread.ofPlatform())
          .start(Failing::fail)
          .join();
    }

    private static void fail() {
      throw new IllegalStateException("a defect");
    }
  }
}
