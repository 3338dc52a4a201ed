package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FAILED;
import static io.systole.protocol.executor.Samples.FIRST;
import static io.systole.protocol.executor.Samples.OK;
import static io.systole.protocol.executor.Samples.ended;
import static io.systole.protocol.executor.Samples.ordered;
import static io.systole.protocol.executor.Samples.recurring;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.DurableEffect;
import io.systole.kernel.MachineRunner;
import io.systole.protocol.executor.ExecutorEvent.FailureCleaned;
import io.systole.protocol.executor.ExecutorEvent.Restarted;
import io.systole.protocol.executor.ExecutorEvent.TimerFired;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The executor's knowledge ends with a restart and with a clean-up. */
final class ReprobesTest {

  private static final Outcome STOPPED = new Outcome(7, Outcome.DONE, "");
  private static final Restarted RESTART = new Restarted(900);

  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner =
      Samples.runner(ExecutorState.initial(FIRST, 2));

  /** The effects of the last event. */
  private List<String> after(ExecutorEvent... events) {
    List<String> effects = List.of();
    for (ExecutorEvent event : events) {
      effects =
          runner.step(event, Samples.cause()).step().effects().stream()
              .filter(effect -> !(effect instanceof DurableEffect))
              .map(ExecutorMachineTest::text)
              .toList();
    }
    return effects;
  }

  private String history() {
    return HistoryInCibFormat.resources(runner.state(), Samples.NODE).toString();
  }

  @Test
  void aStoppedResourceIsForgottenAndItsStopMayBeRepeated() {
    assertEquals(List.of(), after(ordered(1, "a", "stop"), ended(1, OK), RESTART));
    assertEquals("<lrm_resources/>", history());
    assertEquals(List.of("run 2 a stop_0"), after(ordered(1, "a", "stop")));
  }

  @Test
  void aProbeThatConfirmsTheHistoryChangesNothing() {
    after(ordered(1, "a", "start"), ended(1, OK));
    String before = history();
    assertEquals(List.of("run 1 a monitor_0"), after(RESTART));
    assertEquals(before, history());
    assertEquals(List.of(), after(ended(1, OK)));
    assertEquals(before, history());
  }

  @Test
  void aServiceThatWasStoppedByHandIsReported() {
    assertEquals(
        List.of("tell 1 0:7"),
        after(ordered(1, "a", "start"), ended(1, OK), RESTART, ended(1, STOPPED)));
    assertEquals(0, runner.state().held());
    assertFalse(history().contains("failure"));
  }

  @Test
  void aServiceThatWasDemotedByHandIsReported() {
    assertEquals(
        List.of("tell 1 0:0"),
        after(ordered(1, "a", "promote"), ended(1, OK), RESTART, ended(1, OK)));
  }

  @Test
  void aMonitorReportsTheDifferenceAtOnce() {
    after(ordered(1, "a", "start"), ended(1, OK), recurring(2, "a", 60_000), ended(2, OK), RESTART);
    assertEquals(List.of("timer 2 0"), after(ended(1, STOPPED)));
  }

  @Test
  void aFailureStaysWhileItsStoppedResourceIsProbed() {
    after(ordered(1, "a", "start"), ended(1, FAILED), ordered(2, "a", "stop"), ended(2, OK));
    assertEquals(List.of("run 2 a monitor_0"), after(RESTART));
    assertTrue(history().contains("it broke"));
    assertEquals(List.of("tell 2 0:0"), after(ended(2, OK)));
    assertEquals(1, runner.state().held());
  }

  @Test
  void noProbeHidesAFailedStop() {
    assertEquals(List.of(), after(ordered(1, "a", "stop"), ended(1, FAILED), RESTART));
    assertEquals(1, runner.state().held());
  }

  @Test
  void aStopDoesNotWaitForTheProbe() {
    assertEquals(
        List.of("kill 1"),
        after(ordered(1, "a", "start"), ended(1, OK), RESTART, ordered(2, "a", "stop")));
    assertEquals(List.of("run 2 a stop_0"), after(ended(1, FAILED)));
  }

  @Test
  void aCleanupRemovesOnlyTheFailureThatItNames() {
    after(recurring(1, "a", 1000), ended(1, FAILED));
    after(new FailureCleaned("a", 2, 0), new FailureCleaned("a", 1, 5));
    assertTrue(history().contains("it broke"));
    after(new FailureCleaned("a", 1, 0));
    assertFalse(history().contains("it broke"));
    assertTrue(after(new TimerFired(1), ended(1, FAILED)).contains("tell 1 0:1"), "it still fails");
  }

  @Test
  void theFailureOfAServiceThatStaysStoppedDoesNotReturnAfterACleanup() {
    after(recurring(1, "a", 1000), ended(1, OK), new TimerFired(1), ended(1, STOPPED));
    assertEquals(List.of("timer 1 1000"), after(new FailureCleaned("a", 1, 1)));
    after(ordered(2, "a", "monitor"), ended(2, STOPPED));
    assertEquals(List.of(), after(new TimerFired(1)));
    assertFalse(history().contains("a_monitor_1000"));
  }

  @Test
  void aDemotionKeepsTheCallOfThePromotionThatFollowedAFailure() {
    after(recurring(1, "a", 1000), ended(1, FAILED), ordered(2, "a", "promote"), ended(2, OK));
    after(ordered(3, "a", "demote"), ended(3, OK));
    assertTrue(history().contains("promotion-call-id=\"2\""), this::history);
  }

  @Test
  void aMonitorOutlastsAProbeThatFindsItsService() {
    after(recurring(1, "a", 1000), ended(1, OK), ordered(2, "a", "monitor"), ended(2, OK));
    assertEquals(List.of("run 1 a monitor_1000"), after(new TimerFired(1)));
  }
}
