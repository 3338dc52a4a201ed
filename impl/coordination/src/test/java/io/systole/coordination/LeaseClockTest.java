package io.systole.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.store.Commands;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseClockTest {
  private final LeaseClock clock = new LeaseClock();
  private final Commands log = new Commands().run(Commands.grant(1, 10), Commands.grant(2, 20));

  private List<Long> due(int second) {
    return clock.due(log.store(), Duration.ofSeconds(second), true).stream()
        .map(LeaseRecord::getId)
        .toList();
  }

  private boolean renew(long id, int second) {
    return clock.renewed(log.store().lease(id, "").orElseThrow(), Duration.ofSeconds(second));
  }

  @Test
  void aLeaseIsDueUntilItHasEnded() {
    assertEquals(List.of(), due(0));
    assertEquals(List.of(), due(10));
    assertEquals(List.of(), clock.due(log.store(), Duration.ofSeconds(11), false));
    assertEquals(List.of(1L), due(11));
    assertEquals(List.of(1L, 2L), due(21));
    log.run(StoreCommand.newBuilder().setRevoke(1), Commands.grant(1, 10));
    assertEquals(List.of(2L), due(22));
  }

  @Test
  void renewalsCountInsideAndOutsideTheLog() {
    assertEquals(List.of(), due(0));
    assertTrue(renew(1, 9));
    log.run(StoreCommand.newBuilder().setRenew(2));
    assertEquals(List.of(), due(19));
    assertEquals(List.of(1L), due(39));
    assertFalse(renew(1, 39));
    assertEquals(List.of(1L, 2L), due(40));
  }

  @Test
  void aRestartOrAJumpGivesEachLeaseItsWholeTime() {
    assertEquals(List.of(), due(0));
    clock.restart();
    assertEquals(List.of(), due(15));
    Store jumped = log.store().jumped(0, 0);
    assertEquals(List.of(), clock.due(jumped, Duration.ofSeconds(30), true));
    assertEquals(2, clock.due(jumped, Duration.ofSeconds(51), true).size());
  }

  @Test
  void theLeasesOfAFencedNodeAreDueAtOnce() {
    log.run(Commands.grant(3, 100).setNode("gone"));
    clock.fenced(new NodeName("gone"), log.store());
    assertEquals(List.of(3L), due(0));
    assertFalse(renew(3, 1));
  }
}
