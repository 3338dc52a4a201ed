package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.log.LogSetup;
import io.systole.testing.roles.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Timeouts.HANG_SECONDS)
class EventLoopTest {

  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private final LoopThread thread = new LoopThread("test");
  private final EventLoop loop = new EventLoop("test", thread, failure::complete);

  @AfterEach
  void stop() {
    loop.stop();
  }

  @Test
  void workBesideTheLoopHasALimit() {
    LoopThread own = new LoopThread("limit");
    EventLoop limited = new EventLoop("limit", own, _ -> {});
    own.start();
    Semaphore overdue = new Semaphore(0);
    limited.limit(Duration.ZERO, overdue::acquireUninterruptibly, overdue::release);
    limited.stop();
    assertEquals(0, overdue.availablePermits());
  }

  @Test
  void eventsAreHandledInOrderOnOneThread() throws Exception {
    thread.start();
    List<Integer> handled = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(1);
    for (int i = 0; i < 10_000; i++) {
      int number = i;
      loop.post("number", () -> handled.add(number));
    }
    loop.post("end", done::countDown);
    done.await();
    for (int i = 0; i < 10_000; i++) {
      assertEquals(i, handled.get(i));
    }
  }

  @Test
  void anIdleLoopHandlesAnEventOnTheCallersThread() {
    List<Boolean> handled = new ArrayList<>();
    loop.handle("at once", () -> handled.add(loop.onLoop()));
    loop.post("waits", () -> {});
    loop.handle("must not overtake", () -> handled.add(false));
    assertEquals(List.of(true), handled);
    assertFalse(loop.onLoop());
  }

  @Test
  void eventsOnSeveralThreadsKeepTheirOrderAndNeverOverlap() throws Exception {
    thread.start();
    List<Integer> handled = new ArrayList<>();
    CountDownLatch done = new CountDownLatch(30_000);
    for (int first = 0; first < 30_000; first += 10_000) {
      IntStream numbers = IntStream.range(first, first + 10_000);
      IntConsumer note =
          number -> {
            handled.add(number);
            done.countDown();
          };
      Thread.ofPlatform()
          .start(() -> numbers.forEach(one -> loop.handle("number", () -> note.accept(one))));
    }
    done.await();
    handled.sort(Comparator.comparingInt(number -> number / 10_000));
    assertEquals(IntStream.range(0, 30_000).boxed().toList(), handled);
  }

  @Test
  void whatTheLoopPostsToItselfComesAfterWhatItDoes() throws Exception {
    thread.start();
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    loop.post(
        "outer",
        () -> {
          loop.post("inner", () -> heard.add("inner"));
          heard.add(loop.onLoop() ? "outer" : "elsewhere");
        });
    assertEquals("outer", heard.take());
    assertEquals("inner", heard.take());
  }

  /** A configuration may ask for a time that has more nanoseconds than a long. */
  @Test
  void aTimerMayBeAMillionYearsAway() throws Exception {
    thread.start();
    CountDownLatch done = new CountDownLatch(1);
    loop.post(
        "timers",
        () -> {
          var _ = loop.after(Duration.ofSeconds(Long.MAX_VALUE), "never", () -> {});
          var _ = loop.every(Duration.ofDays(365_000_000), "never", () -> {});
          done.countDown();
        });
    done.await();
    assertFalse(failure.isDone());
  }

  @Test
  void whoPostsTooMuchWaitsForTheLoop() throws Exception {
    AtomicInteger posted = new AtomicInteger();
    int all = LoopThread.MAX_WAITING + 10;
    Thread flood =
        Thread.ofPlatform()
            .start(() -> {
              while (posted.get() < all) {
                loop.post("flood", () -> {});
                posted.incrementAndGet();
              }
            });
    // No other thread holds the loop's lock, so the thread can only wait for room.
    Timeouts.until(
        flood::getState, Set.of(Thread.State.WAITING, Thread.State.TERMINATED)::contains);
    assertEquals(LoopThread.MAX_WAITING, posted.get());
    thread.start();
    flood.join();
    assertEquals(all, posted.get());
  }

  @Test
  void aLoopThatFloodsItselfFails() throws Exception {
    thread.start();
    loop.post(
        "flood",
        () -> {
          for (int i = 0; i <= EventLoop.MAX_OWN_WAITING; i++) {
            loop.post("more", () -> {});
          }
        });
    assertTrue(String.valueOf(failure.get().getMessage()).contains("posted 65536 events"));
  }

  @Test
  void anEventThatThrowsEndsTheLoop() throws Exception {
    thread.start();
    loop.post(
        "bad",
        () -> {
          throw new IllegalStateException("broken");
        });
    assertEquals("broken", failure.get().getMessage());
    assertTrue(thread.thread().join(Timeouts.HANG));
    CountDownLatch never = new CountDownLatch(1);
    loop.post("after", never::countDown);
    assertEquals(1, never.getCount());
  }

  @Test
  @Tag("slow")
  void timersRunOutOnTheLoopUnlessCancelled() throws Exception {
    thread.start();
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    loop.post(
        "set",
        () -> {
          EventLoop.Timer cancelled =
              loop.after(Duration.ZERO, "cancelled", () -> heard.add("cancelled"));
          loop.after(Duration.ofMillis(30), "later", () -> heard.add("later"));
          loop.after(Duration.ofMillis(1), "soon", () -> heard.add("soon"));
          cancelled.cancel();
        });
    assertEquals("soon", heard.take());
    assertEquals("later", heard.take());
    EventLoop.Timer every = loop.every(Duration.ofMillis(1), "every", () -> heard.add("every"));
    assertEquals("every", heard.take());
    assertEquals("every", heard.take());
    every.cancel();
  }

  @Test
  @Tag("slow")
  void aStuckLoopIsReportedWithItsStack() throws Exception {
    Logger log = Logger.getAnonymousLogger();
    CompletableFuture<String> reported = new CompletableFuture<>();
    log.setUseParentHandlers(false);
    log.addHandler(new Catcher(reported));
    CountDownLatch gate = new CountDownLatch(1);
    thread.start();
    try (StuckLoopLogger _ = StuckLoopLogger.watch(thread, log, Duration.ofMillis(50))) {
      loop.post("a long story", () -> await(gate));
      String report = reported.get();
      assertTrue(report.contains("busy with 'a long story'"), report);
      assertTrue(report.contains("EventLoopTest.await"), report);
      gate.countDown();
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Keeps the first record. */
  private static final class Catcher extends Handler {

    private final CompletableFuture<String> first;

    Catcher(CompletableFuture<String> first) {
      this.first = first;
    }

    @Override
    public void publish(LogRecord record) {
      first.complete(new LogSetup.Line().formatMessage(record));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
