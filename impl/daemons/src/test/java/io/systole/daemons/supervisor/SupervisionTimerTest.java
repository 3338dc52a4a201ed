package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class SupervisionTimerTest {

  private static final long TICK = 1_000;

  private final Clock clock = new Clock();
  private final List<Long> looked = new ArrayList<>();
  private final SupervisionTimer looks =
      new SupervisionTimer(
          new EventLoop("supervisor", clock, Assertions::fail), () -> looked.add(clock.now));

  @Test
  void aFlowOfEventsDoesNotKeepAnUrgentLookAway() {
    for (int i = 0; i < 7; i++) {
      looks.plan(TICK, TICK);
      clock.pass(400);
    }
    assertEquals(List.of(1_000L, 2_200L), looked);
  }

  @Test
  void calmPutsAnUrgentLookOff() {
    looks.plan(TICK, TICK);
    looks.plan(10_000, TICK);
    clock.pass(20_000);
    assertEquals(List.of(10_000L), looked);
  }

  @Test
  void troubleBringsACalmLookForward() {
    looks.plan(10_000, TICK);
    clock.pass(500);
    looks.plan(TICK, TICK);
    clock.pass(20_000);
    assertEquals(List.of(1_500L), looked);
  }

  /** Runs timers when the test lets time pass. */
  private static final class Clock implements EventLoop.Driver {

    private final TreeMap<Long, Runnable> timers = new TreeMap<>();
    private long now;

    void pass(long millis) {
      long end = now + millis;
      while (!timers.isEmpty() && timers.firstKey() <= end) {
        now = timers.firstKey();
        timers.pollFirstEntry().getValue().run();
      }
      now = end;
    }

    @Override
    public void submit(String what, Runnable turn) {
      turn.run();
    }

    @Override
    public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
      long due = now + delay.toMillis();
      timers.put(due, turn);
      return () -> timers.remove(due, turn);
    }

    @Override
    public boolean isInTurn() {
      return true;
    }

    @Override
    public void stop() {
      timers.clear();
    }
  }
}
