package io.systole.coordination.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class QuotasTest {
  private static final long LIMIT = 1 << 20;
  private static final Optional<StoreError> FULL = Optional.of(StoreError.FULL);

  /** Writes until nothing fits, and returns the bytes that this took. */
  private static double fill(Commands log, IntFunction<String> keys) {
    long before = log.store().bytes();
    int written = 0;
    for (int size : new int[] {10_000, 0}) {
      while (log.attempt(Commands.put(keys.apply(written), size)).isEmpty()) {
        assertTrue(++written < 10_000, "the store has no limit");
      }
    }
    return (double) (log.store().bytes() - before);
  }

  @Test
  void oneApplicationGetsTheWholeLimitAndOthersStillWrite() {
    Commands log = new Commands().run(Commands.limit(LIMIT));
    assertEquals((double) LIMIT, fill(log, n -> "/big/" + n), 200.0);
    log.run(Commands.grant(1, 10), Commands.put("/service/leader", 1000, 1), Commands.put("x", 9));
    assertTrue(log.store().room().isFull());
    assertEquals(LIMIT / 16.0, fill(log, n -> "/second/" + n), 200.0);
    log.run(Commands.put("/big/0", 10_000), Commands.delete("/big/1"), Commands.put("/big/1", 1));
  }

  @Test
  void manyFoldersLeaveRoomForConfiguredApplicationsAndLocks() {
    Commands log = new Commands().run(Commands.limit(LIMIT, Commands.application("/service/", 0)));
    assertEquals(LIMIT * 9 / 8.0, fill(log, n -> n + "/key"), 200.0);
    assertEquals(LIMIT / 16.0, fill(log, n -> "/service/" + n), 200.0);
    assertEquals(FULL, log.attempt(Commands.put("job/1", 10)));
    log.run(Commands.grant(1, 10).setSocket(true), Commands.put("job/1", 10, 1).setSocket(true));
  }

  @Test
  void aUserGetsLeasesInAFullStore() {
    Commands log = new Commands().run(Commands.limit(LIMIT));
    double _ = fill(log, n -> n + "/key");
    log.run(Commands.grant(1, 10).setUser("patroni"), Commands.grant(2, 10).setUser("patroni"));
  }

  @Test
  void ownRoomIsBothPromiseAndLimit() {
    Commands log = new Commands().run(Commands.limit(LIMIT, Commands.application("/a", LIMIT / 4)));
    assertEquals(LIMIT * 3 / 4.0, fill(log, n -> "/b/" + n), 200.0);
    assertEquals(LIMIT / 4.0, fill(log, n -> "/a" + n + "/key"), 200.0);
  }

  @Test
  void leasesOfOneUserLeaveRoomForOthers() {
    Commands log = new Commands().run(Commands.limit(LIMIT));
    for (int id = 1; id <= LIMIT / 128; id++) {
      log.run(Commands.grant(id, 10));
    }
    assertEquals(FULL, log.attempt(Commands.grant(-1, 10)));
    log.run(Commands.grant(-2, 10).setUser("patroni"), Commands.grant(-3, 10).setSocket(true));
  }

  @Test
  void newPrefixesCountTheKeysThatExist() {
    Commands log = new Commands().run(Commands.put("/a/b/1", 5000), Commands.put("/a/c", 10));
    log.run(Commands.limit(LIMIT, Commands.application("/a/b/", 6000)));
    assertEquals(FULL, log.attempt(Commands.put("/a/b/2", 1000)));
    log.run(Commands.delete("/a/"));
    assertEquals(Map.of(), log.store().room().used());
  }
}
