package io.systole.client;

import static io.systole.client.StoreDaemon.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.ipc.IpcException;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LeaseTest extends WithStore {
  /** The first renewal comes after 3 s, and may be 10 s late. */
  private static final Duration LIFE = Duration.ofSeconds(18);

  @Test
  void closingEndsTheLeaseAndItsKeysOnly() throws Exception {
    Lease lease = Lease.grant(store, Duration.ofHours(1));
    lease.put("leased", "v");
    store.put("plain", "v");
    assertFalse(lease.lost().isDone());
    lease.close();
    lease.close();
    assertTrue(lease.lost().isDone());
    assertEquals(Optional.empty(), store.get("leased"));
    assertTrue(store.get("plain").isPresent());
    assertEquals(
        "no-lease", assertThrows(IpcException.class, () -> lease.put("k", "v")).error().code());
  }

  @Test
  void theTimeOfAGrantCountsFromItsRequest() throws Exception {
    Future<StoreDaemon.Held> grant = daemon.hold("grant");
    Future<Lease> granted = inBackground(() -> Lease.grant(store, LIFE.multipliedBy(100)));
    StoreDaemon.Held held = grant.get();
    long arrived = System.nanoTime();
    store.put("the store", "takes its time");
    held.pass();
    try (Lease lease = granted.get()) {
      assertTrue(endsBy(lease, arrived, LIFE.multipliedBy(100)));
    }
  }

  @Test
  @Tag("slow")
  void aRenewalIsRepeatedAndItsTimeCountsFromItsRequest() throws Exception {
    Future<StoreDaemon.Held> first = daemon.hold("renew");
    try (Lease lease = Lease.grant(store, LIFE)) {
      long granted = System.nanoTime();
      StoreDaemon.Held failing = first.get();
      Future<StoreDaemon.Held> second = daemon.hold("renew");
      failing.fail("unavailable");
      StoreDaemon.Held held = second.get();
      long arrived = System.nanoTime();
      CompletableFuture<Boolean> inTime = new CompletableFuture<>();
      lease.onRenewal(() -> inTime.complete(endsBy(lease, arrived, LIFE)));
      store.put("the store", "takes its time");
      held.pass();
      assertTrue(inTime.get());
      assertFalse(endsBy(lease, granted, LIFE), "the renewal has added time");
      assertFalse(lease.lost().isDone());
    }
  }

  @Test
  @Tag("slow")
  void aLeaseOutlastsARestartOfTheDaemon() throws Exception {
    try (Lease lease = Lease.grant(store, LIFE)) {
      lease.put("k", "v");
      daemon.restart();
      CompletableFuture<Boolean> renewed = new CompletableFuture<>();
      lease.onRenewal(() -> renewed.complete(true));
      var _ = lease.lost().thenRun(() -> renewed.complete(false));
      assertTrue(renewed.get());
      assertTrue(store.get("k").isPresent());
    }
  }

  @Test
  @Tag("slow")
  void aRevokedLeaseIsLostAtItsNextRenewal() throws Exception {
    Lease lease = Lease.grant(store, LIFE);
    String id = Long.toString(Long.parseLong(lease.name(), 16));
    Element _ = store.ask(Element.of("revoke", "lease", id));
    CompletableFuture<Boolean> renewed = new CompletableFuture<>();
    lease.onRenewal(() -> renewed.complete(true));
    var _ = lease.lost().thenRun(() -> renewed.complete(false));
    assertFalse(renewed.get());
  }

  @Test
  @Tag("slow")
  void aLeaseIsLostWhileItsRenewalHangs() throws Exception {
    var _ = daemon.hold("renew");
    Lease lease = Lease.grant(store, Duration.ofSeconds(1));
    // The request itself fails only at the limit for a hang.
    Object _ = lease.lost().get(Timeouts.HANG_SECONDS / 2, TimeUnit.SECONDS);
    assertTrue(lease.timeLeft().compareTo(Duration.ofMillis(500)) <= 0);
  }

  /** Whether the holder expects the end no later than {@code life} after that moment. */
  private static boolean endsBy(Lease lease, long momentNanos, Duration life) {
    Duration most = life.minusNanos(System.nanoTime() - momentNanos);
    return lease.timeLeft().compareTo(most) <= 0;
  }
}
