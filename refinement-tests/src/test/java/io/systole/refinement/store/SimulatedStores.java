package io.systole.refinement.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineListener;
import io.systole.cluster.group.QuorumPolicy;
import io.systole.cluster.inprocess.InProcessEngine;
import io.systole.cluster.inprocess.InProcessNetwork;
import io.systole.cluster.inprocess.InProcessOptions;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.StoreJournal;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The shells of production on the engine in memory, with disks that are slow and lose what was not
 * forced.
 */
final class SimulatedStores {
  final InProcessNetwork network;
  final Map<NodeName, Replica> running = new TreeMap<>();
  private final Map<NodeName, Copy> disks = new TreeMap<>();
  private final Random random;

  SimulatedStores(long seed, int size) {
    random = new Random(seed);
    network =
        new InProcessNetwork(
            InProcessOptions.of(
                seed, size == 2 ? QuorumPolicy.twoNodes() : QuorumPolicy.majority(size)),
            IntStream.rangeClosed(1, size).mapToObj(i -> new NodeName("n" + i)).toList());
    heal();
  }

  void heal() {
    network.heal();
    for (NodeName node : network.names()) {
      if (!network.isUp(node)) {
        network.start(node);
      }
      if (network.isPaused(node)) {
        network.resume(node);
      }
      running.computeIfAbsent(node, Replica::new);
    }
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

  final class Replica implements StoreServer.World, EngineListener {
    final StoreServer server;
    final StoreCalls calls;
    private final InProcessEngine engine;
    private final ClusterEngine.Group group;
    private final Deque<StoreEffect.Save> unsaved = new ArrayDeque<>();

    Replica(NodeName node) {
      server = new StoreServer(new StoreReplica(node, network.names().size(), 1 << 20), this);
      calls = new StoreCalls(server, "test", "", ByteString.EMPTY, true);
      server.reset(disks.getOrDefault(node, Copy.EMPTY));
      engine = network.engine(node, "store");
      group = assertDoesNotThrow(() -> engine.join("store", this));
      tick();
    }

    void after(Duration delay, Runnable action) {
      var _ = engine.after(delay, action);
    }

    private void tick() {
      server.tick();
      after(StoreServer.TICK, this::tick);
    }

    @Override
    public Duration now() {
      return network.time().now();
    }

    @Override
    public void multicast(ReplicaMessage message) {
      group.multicast(
          Element.of("store", "bytes", Base64.getEncoder().encodeToString(message.toByteArray())));
    }

    @Override
    public void save(StoreEffect.Save save) {
      unsaved.add(save);
      after(
          Duration.ofMillis(random.nextInt(80)),
          () -> {
            StoreEffect.Save first = unsaved.remove();
            if (StoreJournal.changes(first.record())) {
              disks.put(
                  server.self(),
                  disks
                      .getOrDefault(server.self(), Copy.EMPTY)
                      .after(first.record(), (_, _) -> {}));
            }
            multicast(first.afterwards());
          });
    }

    @Override
    public void viewChanged(View view) {
      server.viewChanged(view);
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      server.delivered(
          sender,
          assertDoesNotThrow(() ->
              ReplicaMessage.parseFrom(
                  Base64.getDecoder().decode(message.attribute("bytes", "")))));
    }

    @Override
    public void disconnected(String reason) {
      kill(server.self());
    }
  }

  Replica replica(NodeName node) {
    return Objects.requireNonNull(running.get(node));
  }
}
