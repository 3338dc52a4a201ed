package io.systole.client;

import io.systole.ipc.IpcException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A cluster-wide lock, which can also elect a leader. Waiters get it in the order of their
 * requests. It is the same lock that {@code etcdctl lock} and {@code elect} take under this name.
 */
public final class ClusterLock implements AutoCloseable {
  private final Lease lease;
  private final Coordinator.Entry own;

  private ClusterLock(Lease lease, Coordinator.Entry own) {
    this.lease = lease;
    this.own = own;
  }

  /**
   * Waits for the lock and takes it. The caller holds the lock until {@code close} is called or the
   * lease is lost. Each holder needs its own lease.
   *
   * @param holder the holder's description that other clients see, such as a node's name
   * @throws TimeoutException if the time is over, the lease is lost, or the waiter's key is deleted
   * @throws IpcException if the store fails. Then close the lease, or the caller might stay queued
   */
  public static ClusterLock acquire(Lease lease, String name, String holder, Duration timeout)
      throws IpcException, TimeoutException {
    Coordinator store = lease.store();
    String key = name + "/" + lease.name();
    Function<Coordinator.Entries, Optional<Coordinator.Entry>> held =
        all -> first(name, all).filter(entry -> entry.key().equals(key));
    Predicate<Coordinator.Entries> dropped =
        queue ->
            lease.lost().isDone()
                || queue.all().stream().noneMatch(entry -> entry.key().equals(key));
    try {
      lease.put(key, holder);
      Coordinator.Entries queue =
          store.await(name + "/", dropped.or(all -> held.apply(all).isPresent()), timeout);
      return new ClusterLock(
          lease,
          held.apply(queue).filter(_ -> !lease.lost().isDone()).orElseThrow(TimeoutException::new));
    } catch (TimeoutException e) {
      store.delete(key);
      throw e;
    } catch (IpcException e) {
      // Our key may be in the lock's queue. If it stayed, it would block the other waiters.
      try {
        store.delete(key);
      } catch (IpcException undeleted) {
        e.addSuppressed(undeleted);
      }
      throw e;
    }
  }

  public static Optional<String> holder(Coordinator store, String name) throws IpcException {
    return first(name, store.list(name + "/")).map(Coordinator.Entry::value);
  }

  /**
   * Returns a number that is greater than that of every earlier holder (a "fencing token"). Storage
   * that refuses smaller numbers is safe from a paused holder that has lost the lock.
   */
  public long token() {
    return own.created();
  }

  @Override
  public void close() throws IpcException {
    lease.store().delete(own.key());
  }

  private static Optional<Coordinator.Entry> first(String name, Coordinator.Entries queue) {
    return queue.all().stream()
        .filter(entry -> entry.key().lastIndexOf('/') == name.length())
        .min(Comparator.comparingLong(Coordinator.Entry::created));
  }
}
