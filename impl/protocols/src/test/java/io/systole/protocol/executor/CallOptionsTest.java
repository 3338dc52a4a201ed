package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FAILED;
import static io.systole.protocol.executor.Samples.FIRST;
import static io.systole.protocol.executor.Samples.OK;
import static io.systole.protocol.executor.Samples.ended;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The options of an order that change what an agent receives, or when. */
final class CallOptionsTest {
  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner =
      Samples.runner(ExecutorState.initial(FIRST, 2));

  @Test
  void aDemotionBeforeARestartUsesTheParametersOfTheStart() {
    order(1, OperationKey.once("start"), ImmutableMap.of("ip", "192.0.2.1"));
    step(ended(1, OK));
    order(
        2,
        OperationKey.once("demote"),
        ImmutableMap.of("ip", "192.0.2.2", "CRM_meta_as_started", "true"));
    assertEquals(ImmutableMap.of("ip", "192.0.2.1"), running().parameters());
  }

  @Test
  void aStopLearnsWhichUniqueInstanceWasStarted() {
    Map<String, String> instance =
        ImmutableMap.of("CRM_meta_clone", "2", "CRM_meta_globally_unique", "true");
    order(1, OperationKey.once("start"), instance);
    step(ended(1, OK));
    order(2, OperationKey.once("stop"), ImmutableMap.of());
    assertEquals(instance, running().parameters());
  }

  @Test
  void aDistantFirstRunIsConfirmedAtOnceAndReportsOnlyNews() {
    OperationKey monitor = new OperationKey("monitor", 10_000);
    order(1, monitor, ImmutableMap.of("CRM_meta_start_delay", "86400000"));
    assertEquals(ImmutableSet.of(monitor), resource().history().recurring().keySet());
    assertTrue(resource().running().isEmpty());
    step(new ExecutorEvent.TimerFired(1));
    assertEquals(monitor, running().operation());
    step(ended(1, FAILED));
    assertTrue(resource().history().failure().isPresent());
  }

  @Test
  void aProbeIsRecordedWithTheParametersOfTheStart() {
    order(1, OperationKey.once("start"), ImmutableMap.of("ip", "192.0.2.1"));
    step(ended(1, OK));
    step(new ExecutorEvent.ForgetOrdered(FIRST, Samples.key(2, 1), "a"));
    order(3, OperationKey.once("monitor"), ImmutableMap.of("ip", "192.0.2.2"));
    step(ended(2, OK));
    assertEquals(
        ImmutableMap.of("ip", "192.0.2.1"),
        resource().history().last().orElseThrow().order().parameters());
  }

  @Test
  void theHistoryShowsThatAFailedMonitorIsCancelled() {
    OperationKey monitor = new OperationKey("monitor", 10_000);
    order(1, monitor, ImmutableMap.of());
    step(ended(1, FAILED));
    assertEquals(Optional.empty(), cancelledCall());
    step(new ExecutorEvent.CancelOrdered(FIRST, "a", monitor));
    assertEquals(Optional.of("1"), cancelledCall());
  }

  private Optional<String> cancelledCall() {
    return HistoryInCibFormat.resources(runner.state(), new NodeName("n1"))
        .children()
        .getFirst()
        .attribute(OperationRecord.CANCELLED_CALL);
  }

  private void order(int action, OperationKey operation, Map<String, String> parameters) {
    OperationOrder order =
        new OperationOrder(
            Samples.key(action, 1),
            "a",
            Samples.DUMMY,
            operation,
            ImmutableSortedMap.copyOf(parameters));
    step(new ExecutorEvent.Ordered(FIRST, order, 100));
  }

  private void step(ExecutorEvent event) {
    assertTrue(runner.step(event, Samples.cause()).step().refusal().isEmpty());
  }

  private ManagedResource resource() {
    return requireNonNull(runner.state().resources().get("a"));
  }

  private OperationOrder running() {
    return resource().running().orElseThrow().order();
  }
}
