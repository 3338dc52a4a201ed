package io.systole.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.store.Commands;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreMaintenanceCommandsTest {
  private final StoreMaintenanceCommands upkeep =
      new StoreMaintenanceCommands(1 << 20, Map.of("/a/", 1000L), Duration.ofMinutes(10));
  private final Commands log = new Commands();

  /** Runs the command that is due, and returns whether there was one. */
  private boolean tick(int second) {
    Optional<StoreCommand.Builder> due = upkeep.due(log.store(), Duration.ofSeconds(second));
    due.ifPresent(log::run);
    return due.isPresent();
  }

  @Test
  void theStoreGetsItsLimitsOnce() {
    assertTrue(tick(0));
    assertEquals(Optional.of(StoreError.FULL), log.attempt(Commands.put("/a/1", 1000)));
    assertFalse(tick(1));
    assertFalse(tick(10_000));
  }

  @Test
  void aRevisionIsReadableForTheStatedTime() {
    for (int second = 0; second < 1000; second++) {
      log.run(Commands.put("key", 1));
      boolean _ = tick(second);
      long age = log.store().revision() - log.store().history().compacted();
      assertTrue(
          second < 606 ? age >= Math.min(second, 600) : age >= 600 && age <= 603,
          second + " s: " + age);
    }
    for (int second = 1000; second < 1610; second++) {
      boolean _ = tick(second);
    }
    assertEquals(1, log.store().history().kept().size());
    assertFalse(tick(5000));
  }
}
