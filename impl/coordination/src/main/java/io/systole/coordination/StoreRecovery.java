package io.systole.coordination;

import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Heartbeat;
import io.systole.coordination.wire.ReplicaWire.Jump;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Begins a new era when an administrator accepts an old copy or restores a snapshot. */
final class StoreRecovery {
  /** The other replicas have to fetch and write a restored store within this time. */
  static final Duration LIMIT = Duration.ofMinutes(10);

  private static final int SPREAD = 1 << 20;

  private static final String UNFINISHED =
      " The change is on this node, and takes effect when its replica serves again.";

  private final Replication replication;
  private final StoreServer.World world;
  private Optional<Begun> begun = Optional.empty();

  private record Begun(Duration at, CompletableFuture<Long> revision) {}

  StoreRecovery(Replication replication, StoreServer.World world) {
    this.replication = replication;
    this.world = world;
  }

  /** Begins an era. A restore passes the new {@code contents}; a consent passes none. */
  CompletableFuture<Long> begin(Optional<Store> contents) {
    ReplicaHealthAssessment outlook = replication.outlook();
    Optional<String> obstacle = obstacle(outlook, contents.isPresent());
    if (obstacle.isPresent()) {
      return CompletableFuture.failedFuture(new ConsentException(obstacle.get()));
    }
    Map<NodeName, Heartbeat> beats = outlook.reachable();
    long millis = world.epochMillis();
    Jump jump =
        Jump.newBuilder()
            .setKnown(beats.values().stream().mapToLong(Heartbeat::getRevision).max().orElseThrow())
            .setEpochMillis(millis)
            .build();
    // Number the era by the wall clock: if two partitions each begin an era, the later one wins. If
    // the clock is behind the last era's number, count on by a random step to avoid a tie.
    long next =
        PeerTracker.hellos(beats).newest().getEra() + 1 + Math.floorMod(world.draw(), SPREAD);
    long era = Math.max(next, millis);
    CompletableFuture<Long> revision = new CompletableFuture<>();
    begun = Optional.of(new Begun(world.now(), revision));
    replication.step(new StoreEvent.EraBegun(era, jump, outlook.reason().isPresent(), contents));
    replication.review();
    return revision;
  }

  /** Reports success to a waiting consent or restore. Call it at a store term's first commit. */
  void served(Store store) {
    Optional<Begun> done = begun;
    begun = Optional.empty();
    done.ifPresent(one -> one.revision().complete(store.epoch()));
  }

  /** Fails a pending consent or restore if it takes too long, or the store cannot serve. */
  void check(Optional<StoreHealth.Waiting> hopeless) {
    if (begun.isPresent()
        && (hopeless.isPresent() || world.now().minus(begun.get().at()).compareTo(LIMIT) > 0)) {
      CompletableFuture<Long> revision = begun.get().revision();
      begun = Optional.empty();
      String why = hopeless.map(StoreHealth.Waiting::text).orElse("The store does not serve yet.");
      revision.completeExceptionally(new ConsentException(why + UNFINISHED));
    }
  }

  private Optional<String> obstacle(ReplicaHealthAssessment outlook, boolean restore) {
    if (begun.isPresent()) {
      return Optional.of("Another consent or restore is under way. Wait for its end.");
    }
    Optional<StoreHealth.Reason> reason = outlook.reason();
    if (reason.isEmpty()) {
      return restore ? Optional.empty() : Optional.of("The store serves, and needs no consent.");
    }
    return switch (reason.get()) {
      case NEEDS_CONSENT, NEEDS_PEER -> outlook.obstacleToConsent();
      case NO_QUORUM -> Optional.of(outlook.text(reason.get()));
      case OUT -> Optional.of("This replica is not in the store. See 'systole store status'.");
      case STARTING, CATCHING_UP -> Optional.of(outlook.text(reason.get()) + " Try again.");
    };
  }
}
