package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.MachineRunner;
import io.systole.protocol.executor.ExecutorEffect.SetTimer;
import io.systole.protocol.executor.ExecutorEffect.TellTolerated;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransientFailureRetriesTest {
  private static final OperationKey MONITOR = new OperationKey("monitor", 10_000);

  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner =
      Samples.runner(ExecutorState.initial(FIRST, 2));

  @ParameterizedTest
  @CsvSource({
    // operation, interval, expected, exit code, status, tolerated
    "monitor, 10, 0, 1, 0, true",
    "monitor, 10, 0, 1, 2, true",
    "monitor, 10, 0, 1, 4, true",
    "monitor, 10, 0, 77, 0, true",
    "monitor, 10, 8, 9, 0, true",
    "monitor, 10, 0, 9, 0, false",
    "monitor, 10, 0, 8, 0, false",
    "monitor, 10, 8, 0, 0, false",
    "monitor, 10, 8, 190, 0, false",
    "monitor, 10, 0, 7, 0, false",
    "monitor, 10, 0, 2, 0, false",
    "monitor, 10, 0, 3, 0, false",
    "monitor, 10, 0, 4, 4, false",
    "monitor, 10, 0, 5, 7, false",
    "monitor, 10, 0, 6, 0, false",
    "monitor, 10, 0, 1, 8, false",
    "monitor, 10, 7, 1, 0, false",
    "monitor, 0, 7, 1, 2, true",
    "monitor, 0, 7, 0, 0, false",
    "start, 0, 0, 7, 0, true",
    "start, 0, 0, 8, 0, false",
    "start, 0, 0, 6, 0, false",
    "stop, 0, 0, 1, 2, true",
    "stop, 0, 0, 1, 5, false",
    "promote, 0, 0, 9, 0, true",
    "promote, 0, 0, 7, 0, false",
    "demote, 0, 0, 8, 0, true",
    "demote, 0, 0, 7, 0, false",
    "migrate_to, 0, 0, 1, 0, false",
    "reload-agent, 0, 0, 1, 0, false",
    "notify, 0, 0, 1, 0, false",
  })
  void onlyAFailureThatMayPassIsTolerated(
      String task, int interval, int expected, int rc, int status, boolean tolerated) {
    order(new OperationKey(task, interval), expected, 1);
    assertEquals(tolerated, isTolerated(end(rc, status)));
  }

  @Test
  void theCountOutlastsANewDcAndASuccessEndsIt() {
    order(MONITOR, 0, 2);
    assertTrue(end(1, 2).contains(new SetTimer(1, 2000)));
    step(new ExecutorEvent.EpochSeen(new Epoch(9, Samples.NODE)));
    assertEquals(List.of(true, false), List.of(again(1), again(0)));
    assertEquals(
        List.of(true, true, false, false), List.of(again(1), again(1), again(1), again(1)));
  }

  @Test
  void aMonitorThatFailsWithoutEndReturnsToItsInterval() {
    order(MONITOR, 0, 1_000_000);
    end(1, 0);
    for (int failure = 2; failure <= 11; failure++) {
      step(new ExecutorEvent.TimerFired(1));
      assertTrue(end(1, 0).contains(new SetTimer(1, failure <= 10 ? 2000 : 10_000)));
    }
  }

  @ParameterizedTest
  @CsvSource({"'', true", "process 8 has ended, false"})
  void onlyEvidenceEndsTheTolerance(String evidence, boolean tolerated) {
    step(new ExecutorEvent.WatchesWanted(ImmutableSortedSet.of("db")));
    order(MONITOR, 0, 2);
    end(0, 0);
    step(new ExecutorEvent.Hinted("db", evidence));
    step(new ExecutorEvent.Hinted("db", ""));
    assertEquals(tolerated, isTolerated(end(1, 0)));
  }

  private boolean again(int rc) {
    step(new ExecutorEvent.TimerFired(1));
    return isTolerated(end(rc, 0));
  }

  private void order(OperationKey operation, int expected, int failures) {
    OperationOrder order = Samples.order(new TransitionKey(1, 1, expected, "dc"), "db", operation);
    step(new ExecutorEvent.Ordered(FIRST, Samples.tolerating(order, failures), 0));
  }

  private List<ExecutorEffect> end(int rc, int status) {
    return step(new ExecutorEvent.Ended(1, new Outcome(rc, status, ""), 0, 5));
  }

  private List<ExecutorEffect> step(ExecutorEvent event) {
    return runner.step(event, Samples.cause()).step().effects();
  }

  private static boolean isTolerated(List<ExecutorEffect> effects) {
    return effects.stream().anyMatch(TellTolerated.class::isInstance);
  }
}
