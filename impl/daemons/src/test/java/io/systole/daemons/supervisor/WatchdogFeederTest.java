package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.supervisor.WatchdogFeedingFacts.Lease;
import io.systole.node.config.NodeConfiguration.Watchdog;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The supervisor's shell around the watchdog, with a file in place of the device. */
class WatchdogFeederTest {

  private final List<String> failures = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"0, FV", "1000000000, FV", "1000000001, V"})
  void aFeedThatIsLateIsDropped(long delayNanos, String written) throws IOException {
    Path device = Files.createFile(folder.resolve("device"));
    AtomicLong clock = new AtomicLong(5_000_000_000L);
    WatchdogFeeder feeder = feeder(() -> clock.getAndAdd(delayNanos));
    feeder.arm();
    feeder.feed();
    feeder.disarm();
    assertEquals(written, Files.readString(device));
    assertEquals(List.of(), failures);
  }

  @Test
  void aSuccessorKnowsWhetherTheDeviceCounts() throws Exception {
    Files.createFile(folder.resolve("device"));
    CompletableFuture<Boolean> inheritedAtFeed = new CompletableFuture<>();
    Thread test = Thread.currentThread();
    WatchdogFeeder successor = feeder(() -> 0);
    WatchdogFeeder feeder =
        feeder(() -> {
          if (!Thread.currentThread().equals(test)) {
            inheritedAtFeed.complete(successor.isInherited());
          }
          return 0;
        });
    assertFalse(successor.isInherited());
    feeder.arm();
    feeder.feed();
    assertTrue(inheritedAtFeed.get(1, TimeUnit.MINUTES));
    feeder.disarm();
    assertFalse(successor.isInherited());
  }

  @Test
  void aDeviceThatCannotBeOpenedIsReportedOnce() {
    WatchdogFeeder feeder = feeder(() -> 0);
    feeder.arm();
    feeder.feed();
    feeder.disarm();
    assertEquals(1, failures.size(), failures::toString);
    assertTrue(failures.getFirst().contains("can't be opened"), failures::toString);
    assertFalse(feeder.isInherited());
  }

  @ParameterizedTest
  @CsvSource({"granted, 7500, 8500, false", "revoked, 0, 1000, true"})
  void aLeaseCountsFromTheRequest(String status, String millis, long until, boolean revoked) {
    assertEquals(
        Optional.of(new Lease(until, revoked)),
        WatchdogLeaseClient.read(Element.of("lease", "status", status, "millis", millis), 1_000));
  }

  @ParameterizedTest
  @CsvSource({"withheld, 0", "granted, soon", "other, 7500"})
  void otherAnswersAreNoLease(String status, String millis) {
    assertEquals(
        Optional.empty(),
        WatchdogLeaseClient.read(Element.of("lease", "status", status, "millis", millis), 1_000));
  }

  private WatchdogFeeder feeder(LongSupplier nanos) {
    Watchdog watchdog = new Watchdog(folder.resolve("device"), Duration.ofSeconds(15));
    return new WatchdogFeeder(watchdog, folder, nanos, failures::add);
  }
}
