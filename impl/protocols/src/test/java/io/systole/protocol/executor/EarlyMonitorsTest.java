package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FAILED;
import static io.systole.protocol.executor.Samples.FIRST;
import static io.systole.protocol.executor.Samples.OK;
import static io.systole.protocol.executor.Samples.ended;
import static io.systole.protocol.executor.Samples.ordered;
import static io.systole.protocol.executor.Samples.recurring;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.DurableEffect;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Step;
import io.systole.protocol.executor.ExecutorEvent.Hinted;
import io.systole.protocol.executor.ExecutorEvent.Ordered;
import io.systole.protocol.executor.ExecutorEvent.TimerFired;
import io.systole.protocol.executor.ExecutorEvent.WatchesWanted;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EarlyMonitorsTest {
  private static final Hinted HINT = new Hinted("a", "process 7 (db) has ended");
  private static final String RUN = "run 1 a monitor_30000";

  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner =
      Samples.runner(ExecutorState.initial(FIRST, 2));

  @Test
  void aWatchBeginsWithTheFirstGoodResult() {
    assertEquals("", want("a"));
    assertEquals(RUN, step(recurring(1, "a", 30_000)));
    assertEquals("NOT_WATCHED", step(HINT));
    assertEquals("timer 1 30000, tell 1 0:0, watch a", step(ended(1, OK)));
  }

  @ParameterizedTest
  @CsvSource({
    "a, monitor, 0, 0, watch a",
    "a:1, monitor, 0, 0, watch a:1",
    "a, monitor, 8, 8, watch a",
    "b, monitor, 0, 0, ''",
    "a, backup, 0, 0, ''",
    "a, monitor, 7, 7, ''",
    "a, monitor, 8, 0, ''"
  })
  void onlyAMonitorThatRightlyFindsItActiveIsHastened(
      String resource, String operation, int expected, int found, String effect) {
    TransitionKey key = new TransitionKey(1, 1, expected, "dc");
    step(new Ordered(FIRST, Samples.order(key, resource, new OperationKey(operation, 10)), 0));
    step(ended(1, new Outcome(found, Outcome.DONE, "")));
    assertEquals(effect, want("a"));
  }

  @Test
  void aHintCostsOneRunAndReportsNothing() {
    watched();
    assertEquals("no timer 1, " + RUN, step(HINT));
    assertEquals("timer 1 30000", step(ended(1, OK)));
    step(new TimerFired(1));
    step(ended(1, FAILED));
    assertEquals("it broke", reason());
  }

  @ParameterizedTest
  @CsvSource({"'', process 7 (db) has ended", "no pid file, process 7 (db) has ended; no pid file"})
  void aFailureNamesTheHintAndEndsTheWatch(String own, String both) {
    watched();
    step(HINT);
    assertEquals(
        "timer 1 30000, tell 1 0:7, unwatch a",
        step(ended(1, new Outcome(OcfResult.NOT_RUNNING, Outcome.DONE, own))));
    assertEquals(both, reason());
  }

  @Test
  void aMonitorThatHasLookedBeforeManyHintsIsRepeatedOnce() {
    watched();
    step(new TimerFired(1));
    assertEquals("", step(HINT) + step(HINT));
    assertEquals(RUN, step(ended(1, OK)));
    assertEquals("timer 1 30000", step(ended(1, OK)));
  }

  @Test
  void aMonitorThatHasFailedBesideAHintIsNotRepeated() {
    watched();
    step(new TimerFired(1));
    step(HINT);
    assertEquals("timer 1 30000, tell 1 0:1, unwatch a", step(ended(1, FAILED)));
  }

  @Test
  void aHintWaitsForAnotherOperation() {
    watched();
    step(ordered(2, "a", "reload-agent"));
    assertEquals("no timer 1", step(HINT));
    assertEquals("", step(HINT));
    assertEquals("tell 2 0:0, " + RUN, step(ended(2, OK)));
    assertEquals("timer 1 30000", step(ended(1, OK)));
  }

  @Test
  void theEndOfTheProcessInAStopIsNoHint() {
    watched();
    assertEquals("no timer 1, run 2 a stop_0, unwatch a", step(ordered(2, "a", "stop")));
    assertEquals("NOT_WATCHED", step(HINT));
  }

  @Test
  void onlyTheMostFrequentMonitorAnswersAHint() {
    watched();
    step(recurring(2, "a", 60_000));
    assertEquals("no timer 1", step(HINT));
    assertEquals("timer 2 60000, tell 2 0:0, " + RUN, step(ended(2, OK)));
    step(ended(1, FAILED));
    assertEquals("process 7 (db) has ended; it broke", reason());
  }

  @Test
  void theSettingEndsAWatch() {
    watched();
    assertEquals("", want("a", "b"));
    assertEquals("unwatch a", want("b"));
  }

  private void watched() {
    want("a");
    step(recurring(1, "a", 30_000));
    step(ended(1, OK));
  }

  private String want(String... resources) {
    return step(new WatchesWanted(ImmutableSortedSet.copyOf(resources)));
  }

  private String reason() {
    History history = requireNonNull(runner.state().resources().get("a")).history();
    return history.failure().orElseThrow().outcome().exitReason();
  }

  private String step(ExecutorEvent event) {
    Step<ExecutorState, ExecutorEffect> step = runner.step(event, Samples.cause()).step();
    return step.refusal().isPresent()
        ? step.refusal().get().name()
        : step.effects().stream()
            .filter(effect -> !(effect instanceof DurableEffect))
            .map(ExecutorMachineTest::text)
            .collect(Collectors.joining(", "));
  }
}
