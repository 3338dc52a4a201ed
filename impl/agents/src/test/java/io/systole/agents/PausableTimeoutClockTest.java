package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PausableTimeoutClockTest {

  private long now;
  private final PausableTimeoutClock pauses = new PausableTimeoutClock(() -> now);

  @Test
  void theTotalIsTheTimeWithAnyOpenPause() {
    Random random = new Random(1);
    int open = 0;
    long expected = 0;
    for (int step = 0; step < 1000; step++) {
      if (open == 0 || random.nextInt(3) == 0) {
        pauses.begin();
        open++;
      } else {
        pauses.end();
        open--;
      }
      int passed = random.nextInt(100);
      now += passed;
      expected += open > 0 ? passed : 0;
      assertEquals(expected, pauses.totalNanos(), "step " + step);
    }
  }

  @Test
  void aPauseHasAnEnd() {
    pauses.begin();
    now = 2 * PausableTimeoutClock.LONGEST.toNanos();

    assertEquals(PausableTimeoutClock.LONGEST.toNanos(), pauses.totalNanos());
  }

  @Test
  @Tag("slow")
  void aPausedProgramOutlastsItsTimeoutAndTimesOutAfterThePause() throws Exception {
    Command endless =
        new Command(
            ImmutableList.of("/bin/sleep", "600"),
            ImmutableSortedMap.of(),
            "",
            Command.Limits.of(Duration.ofSeconds(1)));
    CommandRun run = new CommandRunner(new ProcessKiller()).start(endless);
    run.pauses().begin();
    assertThrows(TimeoutException.class, () -> run.result().get(1500, TimeUnit.MILLISECONDS));
    run.pauses().end();

    assertEquals(CommandResult.Ending.TIMED_OUT, run.result().get(2, TimeUnit.MINUTES).ending());
  }
}
