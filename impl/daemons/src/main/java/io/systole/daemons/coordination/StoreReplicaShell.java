package io.systole.daemons.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.cluster.EngineListener;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.CoordinationSettings;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.watchdog.QuorumConfiguration;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Connects a replica of the store to its network and its disk. A replica whose disk fails or hangs
 * leaves the group until the disk works again. The others then know that it has stopped, so with
 * two replicas the remaining one may go on alone. Only the event loop may use this.
 */
final class StoreReplicaShell implements StoreServer.World, EngineListener, ReplicaDisk.Listener {
  static final Duration RETRY = Duration.ofSeconds(10);

  /**
   * The time limit of a journal write. Without a limit, a hanging disk would block each new term of
   * the store and, with two nodes, each commit.
   */
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(2);

  /** The assumed disk speed. It extends the time limit when a whole store is written. */
  private static final long BYTES_PER_SECOND = 4 << 20;

  /** After leaving the group because of a slow disk, the pause before a test write. */
  private static final Duration SLOW_DISK_PAUSE = Duration.ofSeconds(2);

  private final RoleContext context;
  private final StoreServer server;
  private final ReplicaNetwork network;
  private final StoreHealthLogger log;
  private Optional<ReplicaDisk> disk = Optional.empty();
  private Optional<ReplicaDisk.Write> watched = Optional.empty();

  /** How long the present write has run. Counted in timer ticks, so process pauses don't count. */
  private Duration writingFor = Duration.ZERO;

  /** A write made after the replica has left its group, to test whether the disk is fast again. */
  private Optional<StoreEffect.Save> trial = Optional.empty();

  private ImmutableList<Path> displaced = ImmutableList.of();
  private boolean listing;
  private boolean stopped;

  StoreReplicaShell(RoleContext context, CoordinationSettings settings) {
    this.context = context;
    this.server =
        new StoreServer(
            new StoreReplica(context.node(), settings.maxBytes()), listed(context), this);
    this.network = new ReplicaNetwork(context, settings.peerPort(), server::delivered);
    this.log = new StoreHealthLogger(context.log());
    context.onEngineChange(() -> server.listed(listed(context)));
  }

  private static Listing listed(RoleContext context) {
    NodeConfiguration.Engine engine = context.configuration().engine();
    QuorumConfiguration voting = engine.quorum().voting();
    return Listing.newBuilder()
        .addAllNodes(Lists.transform(engine.members(), member -> member.node().value()))
        .setExpected(engine.expectedVotes())
        .setShrinks(
            voting.options().contains(QuorumConfiguration.Option.LAST_MAN_STANDING)
                || voting.options().contains(QuorumConfiguration.Option.ALLOW_DOWNSCALE)
                || voting.device().filter(device -> device.votes() > 1).isPresent())
        .build();
  }

  StoreServer server() {
    return server;
  }

  /** Reads the journal, and then joins the group of replicas. */
  void join() {
    if (!stopped) {
      disk = Optional.of(new ReplicaDisk(context, this));
      disk.get().start();
    }
  }

  void leave() {
    stopped = true;
    network.close();
    disk.ifPresent(ReplicaDisk::close);
    server.left("its process ends");
  }

  void tick() {
    watchDisk();
    server.tick();
    log.report(server.condition(), now());
    if (!displaced.isEmpty()) {
      listDisplaced();
    }
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(System.nanoTime());
  }

  @Override
  public long epochMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public long draw() {
    return ThreadLocalRandom.current().nextLong();
  }

  @Override
  public void send(NodeName to, ReplicaMessage message) {
    network.send(to, message);
  }

  @Override
  public void save(StoreEffect.Save save) {
    write(save);
  }

  @Override
  public void setAside(Store store) {
    write(new StoreEffect.SetAside(store));
  }

  @Override
  public ImmutableList<String> warnings() {
    ImmutableList.Builder<String> all = ImmutableList.<String>builder().addAll(network.warnings());
    if (network.hasJoined() && isOverdue()) {
      all.add("A write of this replica's journal hangs, and the store needs it. Check the disk.");
    }
    for (Path file : displaced) {
      all.add(
          "Another copy has replaced this replica's, which may have had other acknowledged writes."
              + " It is kept as "
              + file
              + ". Restore that snapshot, or remove it.");
    }
    return all.build();
  }

  @Override
  public void viewChanged(View view) {
    context.log().info("the replicas in reach are " + view.members());
    network.viewChanged(view);
    server.viewChanged(view);
  }

  @Override
  public void delivered(NodeName sender, Element message) {
    network.delivered(sender, message);
  }

  @Override
  public void disconnected(String reason) {
    standAside(reason, RETRY);
  }

  @Override
  public void opened(StoreCopy copy) {
    server.reset(copy);
    network.join(this);
    listDisplaced();
  }

  @Override
  public void saved(StoreEffect.Save save) {
    if (save.isWhole()) {
      listDisplaced();
    }
    if (network.hasJoined()) {
      server.saved(save);
    } else if (trial.equals(Optional.of(save))) {
      trial = Optional.empty();
      if (writingFor.compareTo(WRITE_LIMIT) < 0) {
        opened(save.copy());
      } else {
        tryLater(SLOW_DISK_PAUSE);
      }
    }
  }

  @Override
  public void failed(String reason) {
    disk = Optional.empty();
    trial = Optional.empty();
    if (!stopped) {
      network.leave();
      // Drop the copy in memory: it may have unsaved writes. join() rereads the journal.
      server.reset(StoreCopy.EMPTY);
      server.left(reason);
      var _ = context.loop().after(RETRY, "join", this::join);
    }
  }

  private void write(StoreEffect effect) {
    if (disk.isPresent() && !disk.get().offer(effect)) {
      // The queue is full, so this write is lost. Later writes must not be stored or confirmed.
      disk.get().close();
      disk = Optional.empty();
      network.leave();
      context.loop().post("slow disk", () -> server.left("its disk is too slow"));
    }
  }

  private void watchDisk() {
    Optional<ReplicaDisk.Write> write = disk.flatMap(ReplicaDisk::writing);
    writingFor =
        write.isPresent() && write.equals(watched)
            ? writingFor.plus(StoreServer.TICK)
            : Duration.ZERO;
    watched = write;
    if (isOverdue() && server.isDispensable()) {
      standAside("its journal was not written in time; check the disk", SLOW_DISK_PAUSE);
    }
  }

  private boolean isOverdue() {
    return watched
        .map(write -> WRITE_LIMIT.plusSeconds(write.wholeBytes() / BYTES_PER_SECOND))
        .filter(limit -> writingFor.compareTo(limit) >= 0)
        .isPresent();
  }

  private void standAside(String reason, Duration pause) {
    network.leave();
    server.left(reason);
    tryLater(pause);
  }

  /** Schedules a write that tests the disk. It queues behind any write that still hangs. */
  private void tryLater(Duration pause) {
    Optional<ReplicaDisk> present = disk;
    var _ =
        context
            .loop()
            .after(
                pause,
                "trial write",
                () -> {
                  if (disk.isPresent() && disk.equals(present)) {
                    trial = Optional.of(server.state().copy().savePosition());
                    write(trial.get());
                  }
                });
  }

  private void listDisplaced() {
    if (listing) {
      return;
    }
    listing = true;
    ImmutableList<Path> known = displaced;
    context
        .platform()
        .aside(
            "displaced copies",
            () -> {
              ImmutableList<Path> found = known;
              try {
                found = ReplicaDisk.displaced(context);
              } catch (IOException e) {
                context.log().fine("the displaced copies can't be listed: " + e);
              }
              ImmutableList<Path> result = found;
              context
                  .loop()
                  .post(
                      "displaced copies",
                      () -> {
                        listing = false;
                        displaced = result;
                      });
            });
  }
}
