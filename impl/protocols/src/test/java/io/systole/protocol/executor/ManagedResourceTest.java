package io.systole.protocol.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each question about a resource and each change of it, with both answers. */
class ManagedResourceTest {
  private static final AgentName CONNECTION = new AgentName("ocf", "pacemaker", "remote");
  private static final AgentName DEVICE = new AgentName("stonith", "", "fence_x");
  private static final OperationKey MONITOR = new OperationKey("monitor", 1000);
  private static final ManagedResource NEW = ManagedResource.unknown("r", Samples.DUMMY);

  @ParameterizedTest
  @CsvSource({
    "start, 0, true",
    "migrate_from, 0, true",
    "monitor, 0, true",
    "start, 1, false",
    "monitor, 7, false",
    "stop, 0, false",
    "migrate_to, 0, false"
  })
  void aConnectionIsHeldByItsLastGoodOrder(String operation, int rc, boolean held) {
    RecordedResult last = entry(2, operation, rc);

    assertEquals(
        held ? Optional.of(last.order()) : Optional.empty(),
        NEW.with(CONNECTION).ended(last).connection());
    assertEquals(Optional.empty(), NEW.ended(last).connection());
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, false"})
  void onlyALaterFailureEndsAConnection(long failedCall, boolean held) {
    History history =
        History.EMPTY.with(entry(2, "start", 0)).with(entry(call(failedCall, MONITOR), 1));

    assertEquals(held, NEW.with(CONNECTION).with(history).connection().isPresent());
  }

  @Test
  void theRunningCallComesBeforeThoseThatWait() {
    Call first = call(1, "start");
    Call second = call(2, "promote");
    Call third = call(3, "stop");

    assertEquals(List.of(first, second), NEW.queue(second).queueFirst(first).active());
    assertEquals(List.of(first), NEW.queue(first).run().active());
    assertEquals(
        List.of(first, second, third), NEW.queue(first).queue(second).run().queue(third).active());
  }

  @Test
  void anUnknownResourceHoldsNothing() {
    ManagedResource unknown = ManagedResource.unknown("web", Samples.DUMMY);

    assertTrue(unknown.isForgettable());
    assertFalse(unknown.isHeld());
  }

  @Test
  void anyPartKeepsAResourceFromBeingForgotten() {
    Call probe = call(1, "monitor");

    assertTrue(NEW.isForgettable());
    assertFalse(NEW.queue(probe).isForgettable());
    assertFalse(NEW.queue(probe).run().isForgettable());
    assertFalse(NEW.recur(RecurringCall.first(call(1, MONITOR))).isForgettable());
    assertFalse(NEW.ended(entry(probe, 7)).isForgettable());
    assertFalse(NEW.withStarted(Optional.of(probe.order())).isForgettable());
  }

  @ParameterizedTest
  @CsvSource({"start, 0, true", "start, 1, false", "stop, 0, false", "monitor, 0, false"})
  void aFenceDeviceIsStartedByAGoodStartAndNeverHeld(String operation, int rc, boolean started) {
    ManagedResource resource = NEW.ended(entry(1, operation, rc));

    assertEquals(started, resource.with(DEVICE).isStartedFenceDevice());
    assertFalse(resource.with(DEVICE).isHeld());
    assertFalse(resource.isStartedFenceDevice());
  }

  @ParameterizedTest
  @CsvSource({
    "start, 0, true",
    "start, 1, true",
    "stop, 1, true",
    "stop, 0, false",
    "monitor, 0, true",
    "monitor, 7, false"
  })
  void aResourceIsHeldUnlessItWasSeenStopped(String operation, int rc, boolean held) {
    assertEquals(held, NEW.ended(entry(1, operation, rc)).isHeld());
  }

  @ParameterizedTest
  @CsvSource({"start, true", "stop, true", "monitor, false", "notify, false"})
  void aResourceIsHeldWhileACallChangesIt(String operation, boolean held) {
    assertEquals(held, NEW.queue(call(1, operation)).run().isHeld());
    assertFalse(NEW.queue(call(1, operation)).isHeld());
    assertEquals(held, NEW.queue(call(1, operation)).isDue());
  }

  @Test
  void theHoldingOrderIsTheStartOrProbeThenTheRunningCall() {
    Call start = call(1, "start");
    Call promote = call(3, "promote");
    ManagedResource found = NEW.ended(entry(2, "monitor", 0));
    ManagedResource promoting = found.queue(promote).run();

    assertEquals(Optional.empty(), NEW.holdingOrder());
    assertEquals(Optional.of(call(2, "monitor").order()), found.holdingOrder());
    assertEquals(found.holdingOrder(), promoting.holdingOrder());
    assertEquals(Optional.of(promote.order()), NEW.queue(promote).run().holdingOrder());
    assertEquals(
        Optional.of(start.order()),
        promoting.withStarted(Optional.of(start.order())).holdingOrder());
  }

  @Test
  void repetitionsDoNotLast() {
    Call again = call(1, MONITOR).repeated();
    Call stop = call(2, "stop");

    assertEquals(NEW.queue(stop), NEW.queue(again).queue(stop).lasting());
    assertEquals(NEW, NEW.queue(again).run().disown().lasting());
    assertEquals(NEW.queue(stop).run(), NEW.queue(stop).run().lasting());
  }

  @ParameterizedTest
  @CsvSource({"stop, old", "demote, new", "start, new"})
  void onlyAStopRunsWithTheParametersOfTheStart(String operation, String address) {
    ManagedResource started = NEW.queue(at("old", call(1, "start"))).run().idle();

    Call running = started.queue(at("new", call(2, operation))).run().running().orElseThrow();

    assertEquals(address, running.order().parameters().get("address"));
    assertEquals(OperationKey.once(operation), running.operation());
  }

  @ParameterizedTest
  @CsvSource({
    "stop, 0, ''",
    "monitor, 7, ''",
    "stop, 1, old",
    "monitor, 0, old",
    "monitor, 1, old",
    "promote, 7, old",
    "promote, 0, old",
    "reload, 1, old",
    "reload, 0, new",
    "migrate_from, 1, new"
  })
  void aResultKeepsOrEndsOrReplacesTheStart(String operation, int rc, String address) {
    Call next = at("new", call(2, operation));
    ManagedResource running = NEW.queue(at("old", call(1, "start"))).run().idle().queue(next).run();

    ManagedResource ended = running.ended(entry(next, rc));

    assertEquals(
        address, ended.started().map(order -> order.parameters().get("address")).orElse(""));
    assertEquals(Optional.empty(), ended.running());
  }

  @ParameterizedTest
  @CsvSource({
    "start, reload, 0, start",
    "promote, reload-agent, 0, promote",
    "promote, reload, 1, reload",
    "promote, demote, 0, demote"
  })
  void aGoodReloadIsRecordedAsTheOperationOfThePresentRole(
      String before, String operation, int rc, String recorded) {
    ManagedResource resource = NEW.ended(entry(1, before, 0)).ended(entry(2, operation, rc));

    assertEquals(recorded, resource.history().last().orElseThrow().order().operation().name());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "0, true"})
  void aMonitorThatStillFailsReportsAgainAfterACleanup(int lastRc, boolean remembered) {
    Call monitor = call(2, MONITOR);
    RecordedResult failure = entry(monitor, 1);
    History clean = History.EMPTY.with(entry(1, "start", 0));
    ManagedResource resource =
        NEW.with(clean.with(failure))
            .recur(RecurringCall.first(monitor).told(entry(monitor, lastRc).outcome()));

    ManagedResource cleaned = resource.withoutFailure(failure);

    assertEquals(clean, cleaned.history());
    assertEquals(remembered, cleaned.recurring().values().asList().getFirst().told().isPresent());
  }

  @Test
  void aDisownedCallIsUnwantedUntilItEnds() {
    ManagedResource running = NEW.queue(call(1, MONITOR)).queue(call(2, "stop")).run();

    assertFalse(running.unwanted());
    assertTrue(running.disown().unwanted());
    assertFalse(running.disown().idle().unwanted());
    assertFalse(running.disown().run().unwanted());
  }

  @Test
  void ceasingDropsOneOperationOnly() {
    Call gone = call(1, MONITOR);
    Call other = call(2, new OperationKey("monitor", 2000));
    ManagedResource rest = NEW.queue(other).recur(RecurringCall.first(other));

    assertEquals(rest, rest.queue(gone).recur(RecurringCall.first(gone)).cease(MONITOR));
  }

  private static Call call(long id, String operation) {
    return call(id, OperationKey.once(operation));
  }

  private static Call call(long id, OperationKey operation) {
    return new Call(id, Samples.order((int) id, "r", operation), Samples.FIRST, 0, false);
  }

  private static Call at(String address, Call call) {
    OperationOrder order = call.order();
    return call.with(
        new OperationOrder(
            order.key(),
            "r",
            order.agent(),
            order.operation(),
            ImmutableSortedMap.of("address", address)));
  }

  private static RecordedResult entry(long id, String operation, int rc) {
    return entry(call(id, operation), rc);
  }

  private static RecordedResult entry(Call call, int rc) {
    return new RecordedResult(
        call.id(),
        call.order(),
        new Outcome(rc, Outcome.DONE, ""),
        new RecordedResult.Times(0, 0, 0));
  }
}
