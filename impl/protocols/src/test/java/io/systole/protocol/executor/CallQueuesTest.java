package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FIRST;
import static io.systole.protocol.executor.Samples.OK;
import static io.systole.protocol.executor.Samples.ended;
import static io.systole.protocol.executor.Samples.ordered;
import static io.systole.protocol.executor.Samples.recurring;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import io.systole.kernel.MachineRunner;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An executor with one place. */
class CallQueuesTest {
  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner =
      Samples.runner(ExecutorState.initial(FIRST, 1));

  @Test
  void aMonitorRunsBesideASlowStart() {
    assertEquals(List.of("db"), begun(ordered(1, "db", "start")));
    assertEquals(List.of(), begun(ordered(2, "ip", "start")));
    assertEquals(List.of("web"), begun(recurring(3, "web", 1000)));
  }

  @Test
  void aStopRunsBesideSlowMonitors() {
    fillWithMonitors();
    assertEquals(List.of("db"), begun(ordered(1000, "db", "stop")));
  }

  @Test
  void monitorsRunInTheOrderInWhichTheyBecameDue() {
    fillWithMonitors();
    assertEquals(List.of(), begun(recurring(1000, "late", 1000)));
    assertEquals(List.of(), begun(recurring(1001, "later", 1000)));
    assertEquals(List.of("late"), begun(ended(1, OK)));
    assertEquals(List.of(), begun(new ExecutorEvent.TimerFired(1)));
    assertEquals(List.of("later"), begun(ended(2, OK)));
    assertEquals(List.of("m1"), begun(ended(3, OK)));
  }

  @ParameterizedTest
  @CsvSource({"Dummy, true, 1", "Dummy, false, 0", "remote, false, 1"})
  void onlyAdmittedOrdersAndConnectionsPassTheLimit(String type, String admitted, int runs) {
    begun(ordered(1, "db", "start"));
    OperationOrder order =
        new OperationOrder(
            Samples.key(2, 1),
            "r",
            AgentName.ocf("pacemaker", type),
            OperationKey.once("start"),
            ImmutableSortedMap.of(OperationOrder.ADMITTED, admitted));
    assertEquals(runs, begun(new ExecutorEvent.Ordered(FIRST, order, 100)).size());
  }

  private void fillWithMonitors() {
    for (int i = 1; i <= CallQueues.MAX_RECURRING; i++) {
      assertEquals(List.of("m" + i), begun(recurring(i, "m" + i, 1000)));
    }
  }

  private List<String> begun(ExecutorEvent event) {
    return runner.step(event, Samples.cause()).step().effects().stream()
        .filter(ExecutorEffect.Run.class::isInstance)
        .map(run -> ((ExecutorEffect.Run) run).call().order().resource())
        .toList();
  }
}
