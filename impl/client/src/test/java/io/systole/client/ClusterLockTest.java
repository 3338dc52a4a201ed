package io.systole.client;

import static io.systole.client.StoreDaemon.PATIENCE;
import static io.systole.client.StoreDaemon.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.ipc.IpcException;
import io.systole.testing.roles.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ClusterLockTest extends WithStore {
  @Test
  void waitersGetTheLockInTheOrderOfAskingWithGrowingTokens() throws Exception {
    ClusterLock lock = acquire("backup", "first");
    List<Future<ClusterLock>> waiters = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      waiters.add(queue(lease(), "waiter" + i));
    }
    for (int i = 0; i < waiters.size(); i++) {
      assertTrue(waiters.stream().skip(i).noneMatch(Future::isDone));
      long before = lock.token();
      lock.close();
      assertEquals(Optional.of("waiter" + i), ClusterLock.holder(store, "backup"));
      lock = waiters.get(i).get();
      assertTrue(lock.token() > before);
    }
    lock.close();
    assertEquals(Optional.empty(), ClusterLock.holder(store, "backup"));
  }

  @Test
  void theEndOfTheHoldersLeaseFreesTheLock() throws Exception {
    Lease holder = lease();
    long token = ClusterLock.acquire(holder, "backup", "first", PATIENCE).token();
    Future<ClusterLock> waiter = queue(lease(), "second");
    holder.close();
    assertTrue(waiter.get().token() > token);
  }

  @Test
  void locksWithSimilarNamesAreIndependent() throws Exception {
    List<String> names = List.of("a/b", "ab", "a");
    for (String name : names) {
      ClusterLock _ = ClusterLock.acquire(lease(), name, "holder of " + name, Duration.ZERO);
    }
    for (String name : names) {
      assertEquals(Optional.of("holder of " + name), ClusterLock.holder(store, name));
    }
  }

  @Test
  void aKeyInTheFormOfEtcdctlHoldsTheLock() throws Exception {
    store.put("backup/694d7f5a1c2b3e04", "etcdctl");
    assertThrows(
        TimeoutException.class, () -> ClusterLock.acquire(lease(), "backup", "n1", Duration.ZERO));
    assertEquals(Optional.of("etcdctl"), ClusterLock.holder(store, "backup"));
  }

  @Test
  void aWaiterLeavesTheQueueAtItsTimeout() throws Exception {
    ClusterLock lock = acquire("backup", "first");
    assertThrows(
        TimeoutException.class, () -> ClusterLock.acquire(lease(), "backup", "n2", Duration.ZERO));
    lock.close();
    assertEquals(Optional.empty(), ClusterLock.holder(store, "backup"));
  }

  @Test
  void aWaiterWhoseLeaseEndsGivesUp() throws Exception {
    ClusterLock _ = acquire("backup", "first");
    Lease lease = lease();
    Future<ClusterLock> waiter = queue(lease, "second");
    lease.close();
    assertInstanceOf(TimeoutException.class, failure(waiter));
  }

  @Test
  void aWaiterWhoseKeyIsDeletedGivesUp() throws Exception {
    ClusterLock _ = acquire("backup", "first");
    Future<ClusterLock> waiter = queue(lease(), "second");
    store.deleteAll("backup/");
    assertInstanceOf(TimeoutException.class, failure(waiter));
  }

  @Test
  void aFailedAttemptDoesNotHoldTheLock() throws Exception {
    Lease lease = lease();
    Future<StoreDaemon.Held> put = daemon.hold("put");
    Future<ClusterLock> attempt =
        inBackground(() -> ClusterLock.acquire(lease, "backup", "first", PATIENCE));
    put.get().passAndFail();
    assertInstanceOf(IpcException.class, failure(attempt));
    assertEquals(Optional.empty(), ClusterLock.holder(store, "backup"));
  }

  @Test
  void holderAndQueueOutlastARestartOfTheDaemon() throws Exception {
    ClusterLock lock = acquire("backup", "first");
    Future<ClusterLock> waiter = queue(lease(), "second");
    daemon.restart();
    assertEquals(
        Optional.of("first"), store.retrying(PATIENCE, () -> ClusterLock.holder(store, "backup")));
    assertFalse(waiter.isDone());
    lock.close();
    assertTrue(waiter.get().token() > lock.token());
  }

  private Lease lease() throws IpcException {
    return Lease.grant(store, Duration.ofHours(1));
  }

  private ClusterLock acquire(String name, String holder) throws IpcException, TimeoutException {
    return ClusterLock.acquire(lease(), name, holder, PATIENCE);
  }

  /** Returns when the waiter has found the lock taken. */
  private Future<ClusterLock> queue(Lease lease, String holder) throws Exception {
    Future<StoreDaemon.Held> read = daemon.hold("changes");
    Future<ClusterLock> waiter =
        inBackground(() -> ClusterLock.acquire(lease, "backup", holder, Duration.ofDays(1)));
    read.get().pass();
    // The watch may have been that of an earlier waiter.
    Coordinator.Entries _ =
        store.await(
            "backup/",
            now -> now.all().stream().anyMatch(entry -> entry.value().equals(holder)),
            PATIENCE);
    return waiter;
  }

  private static Throwable failure(Future<?> call) {
    return Objects.requireNonNull(
        assertThrows(ExecutionException.class, () -> Timeouts.await(call)).getCause());
  }
}
