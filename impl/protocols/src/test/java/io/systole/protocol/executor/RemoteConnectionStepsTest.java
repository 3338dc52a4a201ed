package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FAILED;
import static io.systole.protocol.executor.Samples.FIRST;
import static io.systole.protocol.executor.Samples.OK;
import static io.systole.protocol.executor.Samples.SECOND;
import static io.systole.protocol.executor.Samples.ended;
import static io.systole.protocol.executor.Samples.ordered;
import static io.systole.protocol.executor.Samples.recurring;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.kernel.DurableEffect;
import io.systole.kernel.MachineRunner;
import io.systole.protocol.executor.ExecutorEvent.Joined;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The machine at both ends of a connection to a remote node. */
final class RemoteConnectionStepsTest {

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

  @Test
  void aJoinDropsWhatWaitsAndTheNextProbeFollowsWhatRuns() {
    after(ordered(1, "a", "start"), ordered(2, "a", "promote"), new Joined(FIRST, 40));

    assertEquals(List.of(), after(ordered(3, "a", "monitor")));
    assertEquals(List.of("run 41 a monitor_0"), after(ended(1, OK)));
  }

  @Test
  void aStopThatHasWaitedForAnEarlierConnectionGoesBackToTheDc() {
    after(ordered(1, "a", "start"), new Joined(FIRST, 0), ordered(2, "a", "stop"));

    assertEquals(List.of("tell 2 1:1"), after(ended(1, OK)));
    assertEquals(List.of("run 3 a stop_0"), after(ordered(3, "a", "stop")));
  }

  @Test
  void aJoinEndsMonitorsAndProbes() {
    after(recurring(1, "a", 1000), ended(1, OK), ordered(2, "b", "monitor"));

    assertEquals(List.of("no timer 1", "kill 2"), after(new Joined(FIRST, 0)));
  }

  @Test
  void aHostOfALesserEpochCanJoin() {
    OperationOrder start = Samples.order(1, "a", OperationKey.once("start"));
    after(new ExecutorEvent.Ordered(SECOND, start, 0), new Joined(FIRST, 0));

    assertEquals(List.of("run 2 b stop_0"), after(ordered(2, "b", "stop")));
  }

  @Test
  void aLostConnectionFailsAlsoWhatSeemsToWait() {
    after(recurring(1, "b", 1000), ended(1, OK), ordered(2, "a", "monitor"));
    after(ordered(3, "a", "start"));

    assertEquals(
        List.of("tell 2 8:1", "tell 3 8:1", "timer 1 1000"),
        after(new ExecutorEvent.ConnectionLost(900)));
    assertEquals(
        "started", HistoryInCibFormat.claims(runner.state()).getFirst().attribute("claim", ""));
  }

  @Test
  void aStartThatMayStillRunHasNoResultBeforeAProbeHasReturned() {
    after(ordered(1, "a", "start"));

    assertEquals(List.of("await 1 by monitor_0"), after(new ExecutorEvent.Reconnected(900)));
    assertEquals(List.of("tell 1 4:1"), after(ended(1, Outcome.INTERRUPTED)));
  }

  @Test
  void aHostLearnsWhatItHasMissed() {
    after(ordered(1, "a", "start"), ordered(2, "a", "notify"), recurring(3, "c", 1000));
    after(ended(3, OK), recurring(4, "d", 1000));
    ExecutorState copy =
        RemoteExecutorCopy.presuming(runner.state(), ordered(5, "e", "start").order(), 0);

    after(ended(1, OK), ended(2, OK), new ExecutorEvent.TimerFired(3), ended(3, FAILED));

    assertEquals(
        List.of("tell 1 0:0", "tell 3 0:1", "tell 2 0:0", "tell 5 1:1"),
        RemoteExecutorCopy.missed(copy, runner.state()).stream()
            .map(ExecutorEffect.Tell::new)
            .map(ExecutorMachineTest::text)
            .toList());
  }
}
