package io.systole.client;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A lease that renews itself. The store ends the lease when no renewal has succeeded for its
 * lifetime, or when this node is fenced.
 */
public final class Lease implements AutoCloseable {
  private static final int RENEWALS_PER_LIFE = 6;

  private final Coordinator store;
  private final long id;
  private final Duration life;
  private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private volatile Runnable renewed = () -> {};

  /**
   * The time at which the last successful renewal was sent. The store restarts its timer only when
   * the renewal arrives, so the lease cannot expire earlier than this client expects.
   */
  private volatile long sinceNanos;

  private Lease(Coordinator store, Element granted, long sinceNanos) {
    this.store = store;
    this.id = Coordinator.number(granted, "lease");
    this.life = Duration.ofSeconds(Coordinator.number(granted, "seconds"));
    this.sinceNanos = sinceNanos;
  }

  /** Requests a lease. Its lifetime is counted in whole seconds, and is at least 2 s. */
  public static Lease grant(Coordinator store, Duration life) throws IpcException {
    long sent = System.nanoTime();
    Lease lease =
        new Lease(
            store,
            store.ask(Element.of("grant", "seconds", Long.toString(life.toSeconds()))),
            sent);
    var _ = lease.lost.thenRun(lease.over::countDown);
    Thread.ofVirtual().name("lease-renewal").start(lease::renew);
    Thread.ofVirtual().name("lease-clock").start(lease::watch);
    return lease;
  }

  /**
   * Returns a future that completes when the application must stop relying on the lease. That
   * happens when the lease is closed or revoked, or only a quarter of its lifetime is left.
   */
  public CompletableFuture<?> lost() {
    return lost.copy();
  }

  /** How long the lease is certain not to expire. */
  public Duration timeLeft() {
    return life.minusNanos(System.nanoTime() - sinceNanos);
  }

  /** Sets the action that runs after each renewal. */
  public void onRenewal(Runnable action) {
    renewed = action;
  }

  /** Writes a key that is deleted when this lease ends. */
  public void put(String key, String value) throws IpcException {
    Element _ = store.ask(named(Coordinator.putting(key, value)));
  }

  /** Revokes the lease. A lease that is already lost is left to expire. */
  @Override
  public void close() throws IpcException {
    if (lost.complete(true)) {
      Element _ = store.ask(named(Element.of("revoke")));
    }
  }

  Coordinator store() {
    return store;
  }

  String name() {
    return Long.toHexString(id);
  }

  private Element named(Element request) {
    return request.with("lease", Long.toString(id));
  }

  private Duration untilLost() {
    return timeLeft().minus(life.dividedBy(4));
  }

  private void watch() {
    while (untilLost().isPositive() && !lost.isDone()) {
      boolean _ = Uninterruptibles.awaitUninterruptibly(over, untilLost());
    }
    lost.complete(true);
  }

  private void renew() {
    try {
      while (!Uninterruptibles.awaitUninterruptibly(over, life.dividedBy(RENEWALS_PER_LIFE))
          && store.retrying(untilLost(), this::renewOnce)) {
        renewed.run();
      }
    } catch (IpcException e) {
      Logger.getLogger(Lease.class.getName()).log(Level.FINE, "the lease is lost", e);
    } finally {
      lost.complete(true);
    }
  }

  private boolean renewOnce() throws IpcException {
    long sent = System.nanoTime();
    boolean alive = Coordinator.number(store.ask(named(Element.of("renew"))), "seconds") > 0;
    if (alive) {
      sinceNanos = sent;
    }
    return alive;
  }
}
