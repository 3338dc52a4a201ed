package io.systole.client;

import static io.systole.client.StoreDaemon.PATIENCE;
import static io.systole.client.StoreDaemon.inBackground;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.client.Coordinator.Entries;
import io.systole.client.Coordinator.Entry;
import io.systole.ipc.IpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CoordinatorTest extends WithStore {
  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  @Test
  void keysAreReadAndDeletedOneByOneOrByPrefix() throws Exception {
    for (String key : List.of("/b", "/a/2", "/a/1", "/a")) {
      store.put(key, "<größe>\n\0" + key);
    }
    assertEquals(Optional.of(new Entry("/a", "<größe>\n\0/a", 5, 5)), store.get("/a"));
    assertEquals(List.of("/a/1", "/a/2"), keys(store.list("/a/")));
    store.delete("/a");
    assertEquals(List.of("/a/1", "/a/2", "/b"), keys(store.list("")));
    store.deleteAll("/a");
    assertEquals(List.of("/b"), keys(store.list("")));
  }

  @Test
  void aConditionalWriteNeedsTheRevisionOfTheLastChange() throws Exception {
    assertTrue(store.putIf("k", "first", 0));
    assertFalse(store.putIf("k", "second", 0));
    long seen = store.get("k").orElseThrow().changed();
    assertTrue(store.putIf("k", "third", seen));
    assertFalse(store.putIf("k", "fourth", seen));
    assertEquals("third", store.get("k").orElseThrow().value());
  }

  @Test
  void changesComeInOrderAndOnlyOnce() throws Exception {
    store.put("/a/old", "0");
    long start = store.list("").revision();
    store.put("/a/k", "1");
    store.put("/other", "2");
    store.delete("/a/k");
    Entries changes = store.changes("/a/", start, PATIENCE);
    assertEquals(List.of(new Entry("/a/k", "1", 3, 3), new Entry("/a/k", "", 0, 5)), changes.all());
    assertEquals(List.of(), store.changes("/a/", changes.revision(), Duration.ZERO).all());
  }

  @Test
  void aChangeBeforeTheWatchArrivesIsNotMissed() throws Exception {
    Future<StoreDaemon.Held> watch = daemon.hold("changes");
    Future<Entries> changes = inBackground(() -> store.changes("k", 1, PATIENCE));
    StoreDaemon.Held held = watch.get();
    store.put("k", "v");
    held.pass();
    assertEquals(List.of("k"), keys(changes.get()));
  }

  @Test
  void aWaitEndsAtItsTimeout() {
    daemon.startTicks();
    assertThrows(TimeoutException.class, () -> store.await("k", _ -> false, Duration.ofMillis(1)));
  }

  @Test
  void aWaitOutlastsARestartAndKeysDoToo() throws Exception {
    store.put("k1", "v");
    Future<StoreDaemon.Held> watch = daemon.hold("changes");
    Future<Entries> both =
        inBackground(() -> store.await("k", now -> now.all().size() == 2, PATIENCE));
    watch.get().pass();
    daemon.restart();
    daemon.client().put("k2", "v");
    assertEquals(List.of("k1", "k2"), keys(both.get()));
  }

  @Test
  void aWaitOutlastsTheHistoryOfTheStore() throws Exception {
    Future<StoreDaemon.Held> watch = daemon.hold("changes");
    Future<Entries> found =
        inBackground(() -> store.await("k", now -> !now.all().isEmpty(), PATIENCE));
    StoreDaemon.Held held = watch.get();
    store.put("k", "v");
    // The history has 4 MiB, and a change counts with its old and its new value.
    for (int i = 0; i < 3; i++) {
      store.put("large", "x".repeat(1_000_000));
    }
    IpcException forgotten =
        assertThrows(IpcException.class, () -> store.changes("k", 1, Duration.ZERO));
    assertEquals("compacted", forgotten.error().code());
    held.pass();
    assertEquals(List.of("k"), keys(found.get()));
  }

  @Test
  void withoutQuorumRequestsFailAndAreRepeated() throws Exception {
    daemon.setQuorum(false);
    IpcException refused =
        assertThrows(IpcException.class, () -> store.retrying(Duration.ZERO, () -> store.get("k")));
    assertEquals("unavailable", refused.error().code());
    AtomicInteger attempts = new AtomicInteger();
    assertTrue(
        store.retrying(
            PATIENCE,
            () -> {
              if (attempts.incrementAndGet() == 2) {
                daemon.setQuorum(true);
              }
              return store.putIf("k", "v", 0);
            }));
  }

  @Test
  void aFullStoreRefusesAWriteAndThatIsNotRepeated() throws Exception {
    store.put("a", "x".repeat(600_000));
    AtomicInteger attempts = new AtomicInteger();
    Coordinator.Attempt<Boolean> second =
        () -> {
          assertEquals(1, attempts.incrementAndGet());
          return store.putIf("b", "x".repeat(600_000), 0);
        };
    assertEquals(
        "full",
        assertThrows(IpcException.class, () -> store.retrying(PATIENCE, second)).error().code());
    assertEquals(Optional.empty(), store.get("b"));
  }

  @Test
  void closingEndsAWait() throws Exception {
    Future<StoreDaemon.Held> watch = daemon.hold("changes");
    Future<Entries> waiting = inBackground(() -> store.await("k", _ -> false, FOR_EVER));
    watch.get().pass();
    store.close();
    assertInstanceOf(
        IpcException.class, assertThrows(ExecutionException.class, waiting::get).getCause());
  }

  @Test
  void anInterruptEndsAWait() throws Exception {
    store.put("k", "v");
    AtomicInteger attempts = new AtomicInteger();
    Coordinator.Attempt<Entries> interrupted =
        () -> {
          assertEquals(1, attempts.incrementAndGet());
          Thread.currentThread().interrupt();
          return store.changes("none", 1, PATIENCE);
        };
    IpcException end =
        assertThrows(IpcException.class, () -> store.retrying(FOR_EVER, interrupted));
    assertTrue(Thread.interrupted());
    assertEquals("interrupted", end.error().code());
  }

  @Test
  void aReadinessReportCountsForOneServiceOnOneNodeUntilItIsReset() throws Exception {
    Readiness db = new Readiness(store, "n1", "db");
    new Readiness(store, "n1", "db2").report(PATIENCE);
    new Readiness(store, "n2", "db").report(PATIENCE);
    assertThrows(TimeoutException.class, () -> db.await(Duration.ZERO));
    db.report(PATIENCE);
    assertDoesNotThrow(() -> db.await(Duration.ZERO));
    db.reset(PATIENCE);
    assertThrows(TimeoutException.class, () -> db.await(Duration.ZERO));
  }

  @Test
  void aReadinessReportOfAnEarlierBootDoesNotCount() throws Exception {
    new Readiness(store, "n1", "db", "first").report(PATIENCE);
    Readiness rebooted = new Readiness(store, "n1", "db", "second");
    assertThrows(TimeoutException.class, () -> rebooted.await(Duration.ZERO));
    rebooted.report(PATIENCE);
    assertDoesNotThrow(() -> rebooted.await(Duration.ZERO));
  }

  @Test
  void aFollowerReceivesTheDifferencesAfterACompaction() throws Exception {
    for (String key : List.of("/f/same", "/f/changed", "/f/gone")) {
      store.put(key, "old");
    }
    Future<StoreDaemon.Held> wait = daemon.hold("changes");
    List<String> seen = new ArrayList<>();
    Future<Boolean> follower =
        inBackground(() -> {
          daemon
              .client()
              .follow(
                  "/f/",
                  news -> {
                    news.all().forEach(entry -> seen.add(entry.key() + "=" + entry.value()));
                    return seen.size() == 3;
                  });
          return true;
        });
    StoreDaemon.Held held = wait.get();
    store.put("/f/changed", "new");
    store.delete("/f/gone");
    store.put("/f/added", "new");
    held.fail("compacted");
    assertTrue(follower.get());
    assertEquals(
        List.of("/f/changed=new", "/f/added=new", "/f/gone="), seen.subList(3, seen.size()));
  }

  private static List<String> keys(Entries entries) {
    return entries.all().stream().map(Entry::key).toList();
  }
}
