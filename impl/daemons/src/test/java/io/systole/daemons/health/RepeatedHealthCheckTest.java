package io.systole.daemons.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepeatedHealthCheckTest {

  private final Deque<Runnable> begun = new ArrayDeque<>();

  @Test
  void whatHangsIsRedUntilItAnswersInTime() {
    RepeatedHealthCheck check = new RepeatedHealthCheck(LinuxHealthChecks::users, begun::add);
    for (int i = 0; i < RepeatedHealthCheck.PATIENCE; i++) {
      assertEquals(Optional.empty(), check.look());
    }
    assertEquals(Symptom.red("does not respond"), check.look());
    assertEquals(1, begun.size());
    begun.remove().run();
    assertEquals(Symptom.red("does not respond"), check.look());
    begun.remove().run();
    assertEquals(Optional.empty(), check.look());
  }

  @Test
  void aDiskThatStoresNothingIsRed(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("gone/health");
    RepeatedHealthCheck check =
        new RepeatedHealthCheck(() -> LinuxHealthChecks.disk(file), Runnable::run);
    assertEquals(Optional.of("red"), check.look().map(Symptom::color));
    Files.createDirectory(folder.resolve("gone"));
    assertEquals(Optional.empty(), check.look());
    assertFalse(Files.exists(file));
  }

  @ParameterizedTest
  @CsvSource({
    "65536, 600, green",
    "65536, 500, yellow",
    "65536, 100, red",
    "1024, 100, green",
    "1024, 10, red"
  })
  void memoryIsLowByTheSizeOfTheMachine(long total, long available, String color) {
    String text =
        "MemTotal:  "
            + total * 1024
            + " kB\nMemFree: 1 kB\nMemAvailable:  "
            + available * 1024
            + " kB\n";
    assertEquals(color, LinuxHealthChecks.memory(text).map(Symptom::color).orElse("green"));
  }

  @Test
  void aJumpOfTheClockIsShownForTenMinutes() {
    ClockJumps clock = new ClockJumps();
    assertEquals(Optional.empty(), clock.at(1_000_000, 0));
    assertEquals(Optional.empty(), clock.at(1_100_000, 100_000), "a pause is no jump");
    assertEquals(Symptom.yellow("jumped back by 60 s"), clock.at(1_050_000, 110_000));
    assertTrue(clock.at(1_649_000, 709_000).isPresent());
    assertEquals(Optional.empty(), clock.at(1_650_000, 710_000));
  }
}
