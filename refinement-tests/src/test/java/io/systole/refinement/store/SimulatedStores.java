package io.systole.refinement.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import com.google.protobuf.ByteString;
import io.systole.cluster.EngineListener;
import io.systole.cluster.group.QuorumPolicy;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.simulation.engine.InProcessNetwork;
import io.systole.simulation.engine.InProcessOptions;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The shells of production, with the engine in memory for their views. Their connections delay,
 * lose and reorder messages. Their disks are slow, lose what was not forced, and may hang.
 */
final class SimulatedStores {
  /** As in {@code StoreReplicaShell}. */
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(2);

  final InProcessNetwork network;
  final Map<NodeName, Replica> running = new TreeMap<>();
  final Map<NodeName, StoreCopy> disks = new TreeMap<>();
  final Map<NodeName, Store> setAside = new TreeMap<>();
  final Multiset<ReplicaMessage.KindCase> sent = TreeMultiset.create();

  /** How many messages of 10,000 are lost, and how many overtaken. */
  int unreliability;

  /** Is asked for each message, and chooses further ones that are lost. */
  Predicate<ReplicaMessage> loses = _ -> false;

  /** Receives the position of each write. */
  Consumer<Position> saved = _ -> {};

  int imageParts;
  int largestMessage;
  private final Set<NodeName> hungDisks = new TreeSet<>();
  private final Random random;
  private final Map<NodeName, Listing> listings = new TreeMap<>();
  private final Engine kind;
  private ImmutableSet<NodeName> cutOff = ImmutableSet.of();

  /** The nodes that the cluster is meant to have. The other machines are not started. */
  ImmutableSet<NodeName> listed = ImmutableSet.of();

  /** The parts to which the engine gives quorum. */
  private enum Engine {
    MAJORITY,
    ANY_PART,
    /** Any part, and its configuration has {@code last_man_standing}. */
    SHRINKING
  }

  SimulatedStores(long seed, int size) {
    this(seed, size, size, Engine.MAJORITY);
  }

  private SimulatedStores(long seed, int machines, int size, Engine kind) {
    this.kind = kind;
    random = new Random(seed);
    network =
        new InProcessNetwork(
            InProcessOptions.of(
                seed,
                new QuorumPolicy(
                    machines, /* twoNode= */ machines == 2, /* waitForAll= */ machines == 2)),
            IntStream.rangeClosed(1, machines).mapToObj(StoreMoves::name).toList());
    list(network.names().headSet(StoreMoves.name(size), true));
    heal();
  }

  /** Five machines, of which the first {@code size} serve. Every part has quorum. */
  static SimulatedStores changing(long seed, int size, boolean shrinks) {
    SimulatedStores stores =
        new SimulatedStores(seed, 5, size, shrinks ? Engine.SHRINKING : Engine.ANY_PART);
    stores.run(Duration.ofSeconds(5));
    return stores;
  }

  /** Changes the engine's configuration on all machines. */
  void list(Set<NodeName> nodes) {
    listed = ImmutableSet.copyOf(nodes);
    network.names().forEach(machine -> list(machine, nodes));
  }

  /** Changes it on one machine, which always lists itself. */
  void list(NodeName machine, Set<NodeName> nodes) {
    ImmutableList<String> names = LogPositionComparison.names(Sets.union(nodes, Set.of(machine)));
    listings.put(
        machine,
        Listing.newBuilder()
            .addAllNodes(names)
            .setExpected(names.size())
            .setShrinks(kind == Engine.SHRINKING)
            .build());
    Optional.ofNullable(running.get(machine))
        .ifPresent(one -> one.after(Duration.ZERO, () -> one.server.listed(listing(machine))));
  }

  Listing listing(NodeName machine) {
    return Objects.requireNonNull(listings.get(machine));
  }

  /**
   * Ends the faults of the network and of whole nodes, and starts the processes that have ended.
   */
  void heal() {
    network.heal();
    cutOff = ImmutableSet.of();
    network.names().stream()
        .filter(node -> listed.contains(node) || network.isUp(node))
        .forEach(this::boot);
  }

  void boot(NodeName node) {
    if (!network.isUp(node)) {
      network.start(node);
    }
    network.resume(node);
    start(node);
  }

  /** Ends the lasting faults: paused processes and hung disks. */
  void cure() {
    hungDisks.clear();
    List.copyOf(running.values()).forEach(Replica::resume);
  }

  void start(NodeName node) {
    running.computeIfAbsent(node, Replica::new);
  }

  void cut(NodeName node) {
    cut(Set.of(node));
  }

  void cut(Set<NodeName> part) {
    cutOff = ImmutableSet.copyOf(part);
    network.partition(List.of(part, Sets.difference(network.names(), part)));
  }

  void hangDisk(NodeName node) {
    hungDisks.add(node);
  }

  void powerOff(NodeName node) {
    if (network.isUp(node)) {
      network.crash(node);
    }
    running.remove(node);
  }

  void kill(NodeName node) {
    if (running.remove(node) != null) {
      network.killProcess(node, "store");
    }
  }

  /** The node is off at once, and the others learn it after {@code delay}. */
  void fence(NodeName node, Duration delay) {
    powerOff(node);
    Duration begun = network.time().now();
    running
        .values()
        .forEach(
            other -> other.after(delay, () -> other.server.fenced(node, other.now().minus(begun))));
  }

  void run(Duration time) {
    network.time().runFor(time);
  }

  Replica replica(NodeName node) {
    return Objects.requireNonNull(running.get(node));
  }

  final class Replica implements StoreServer.World, EngineListener {
    final StoreServer server;
    final StoreApiForClient calls;
    private final NodeName node;
    private final InProcessEngine engine;
    private final Deque<StoreEffect.Save> unsaved = new ArrayDeque<>();
    private final Deque<Runnable> held = new ArrayDeque<>();
    private final Map<NodeName, Duration> lastArrival = new TreeMap<>();
    private Duration writingFor = Duration.ZERO;
    private boolean paused;

    Replica(NodeName node) {
      this.node = node;
      server = new StoreServer(new StoreReplica(node, 1 << 30), listing(node), this);
      calls = new StoreApiForClient(server, "test", "", ByteString.EMPTY, true);
      server.reset(disks.getOrDefault(node, StoreCopy.EMPTY));
      engine = network.engine(node, "store");
      var _ = assertDoesNotThrow(() -> engine.join("store", this));
      tick();
    }

    /** Stops this process alone. Its node and its engine go on. */
    void pause() {
      paused = true;
    }

    boolean isPaused() {
      return paused || network.isPaused(node);
    }

    void after(Duration delay, Runnable action) {
      var _ = engine.after(delay, () -> handle(action));
    }

    private void resume() {
      paused = false;
      after(Duration.ZERO, () -> {});
    }

    private void handle(Runnable action) {
      held.add(action);
      while (!paused && !held.isEmpty() && equals(running.get(node))) {
        held.remove().run();
      }
    }

    private void tick() {
      boolean hangs = hungDisks.contains(node) && !unsaved.isEmpty();
      writingFor = hangs ? writingFor.plus(StoreServer.TICK) : Duration.ZERO;
      if (writingFor.compareTo(WRITE_LIMIT) >= 0 && server.isDispensable()) {
        server.left("its disk hangs");
        kill(node);
        return;
      }
      server.tick();
      after(StoreServer.TICK, this::tick);
    }

    @Override
    public Duration now() {
      return network.time().now();
    }

    @Override
    public long epochMillis() {
      return Duration.ofDays(20_000).plus(now()).toMillis();
    }

    @Override
    public long draw() {
      return random.nextLong();
    }

    @Override
    public void send(NodeName to, ReplicaMessage message) {
      sent.add(message.getKindCase());
      if (message.getSupply().hasPart()) {
        imageParts++;
        largestMessage = Math.max(largestMessage, message.getSerializedSize());
      }
      Replica receiver = running.get(to);
      if (receiver == null
          || loses.test(message)
          || cutOff.contains(to) != cutOff.contains(node)
          || random.nextInt(10_000) < unreliability) {
        return;
      }
      Duration arrival =
          Comparators.max(
              now().plusMillis(1 + random.nextInt(10)),
              lastArrival.getOrDefault(to, Duration.ZERO).plusNanos(1000));
      lastArrival.put(to, arrival);
      int overtaken = random.nextInt(10_000) < unreliability ? random.nextInt(3000) : 0;
      receiver.after(
          arrival.minus(now()).plusMillis(overtaken),
          () -> receiver.server.delivered(node, message));
    }

    @Override
    public void save(StoreEffect.Save save) {
      unsaved.add(save);
      after(Duration.ofMillis(random.nextInt(80)), this::write);
    }

    private void write() {
      if (hungDisks.contains(node)) {
        after(StoreServer.TICK, this::write);
        return;
      }
      StoreEffect.Save first = unsaved.remove();
      disks.put(
          node,
          first.isWhole()
              ? first.copy()
              : disks.getOrDefault(node, StoreCopy.EMPTY).after(first.record(), (_, _) -> {}));
      saved.accept(first.copy().position());
      server.saved(first);
    }

    @Override
    public void setAside(Store store) {
      setAside.put(node, store);
    }

    @Override
    public ImmutableList<String> warnings() {
      return ImmutableList.of();
    }

    @Override
    public void viewChanged(View view) {
      boolean quorate = view.quorate() || kind != Engine.MAJORITY;
      handle(() ->
          server.viewChanged(
              new View(view.id(), view.nodes(), view.members(), view.quorum(), quorate)));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      throw new AssertionError("the engine carries no messages here");
    }

    @Override
    public void disconnected(String reason) {
      kill(node);
    }
  }
}
