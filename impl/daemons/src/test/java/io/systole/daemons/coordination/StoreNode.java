package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import com.google.protobuf.ByteString;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.StoreCondition;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.daemons.local.LocalBus;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.logging.Logger;

/** The replica of a node in a cluster of two, n1 and n2, with its journal. Both nodes stay up. */
final class StoreNode implements RoleContext, AutoCloseable {
  private static final long PATIENCE_SECONDS = 30;
  private static final ImmutableSortedSet<NodeName> NODES =
      ImmutableSortedSet.of(new NodeName("n1"), new NodeName("n2"));

  final HeldTimers timers = new HeldTimers();
  final StoreCalls calls;

  /** How many messages the engine has delivered to this replica. */
  final AtomicInteger multicasts = new AtomicInteger();

  volatile boolean peerIsUp = true;

  /** Replaces the port that the peer announces. */
  volatile OptionalInt peerPort = OptionalInt.empty();

  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final EventLoop loop = new EventLoop("store", timers, failures::add);
  private final LocalBus bus;
  private final NodeConfiguration configuration;
  private final StoreGroup group;
  private volatile CompletableFuture<Boolean> left = CompletableFuture.completedFuture(true);

  /** Prepares a replica with that element {@code <coordination>}. It has not joined yet. */
  StoreNode(LocalBus bus, String name, Path folder, String coordination)
      throws IOException, ConfigurationException {
    this.bus = bus;
    Path own = Files.createDirectories(folder.resolve(name));
    String text =
        """
        <systole cluster="test" node="%s" state="." run="." log=".">
          <engine type="jgroups" two-node="true">
            <member node="n1" id="1" address="127.0.0.1" port="7801"/>
            <member node="n2" id="2" address="127.0.0.1" port="7802"/>
          </engine>
          %s
        </systole>
        """
            .formatted(name, coordination);
    configuration = NodeConfiguration.read(Files.writeString(own.resolve("systole.xml"), text));
    group = new StoreGroup(this, configuration.coordination().orElseThrow());
    calls = new StoreCalls(group.server(), "test", "", ByteString.EMPTY, true);
  }

  void join() {
    loop.execute(group::join);
    var _ = loop.every(StoreServer.TICK, "tick", group::tick);
  }

  StoreServer server() {
    return group.server();
  }

  /** Waits until the replica waits for that reason, and returns its text. */
  String awaitReason(StoreCondition.Reason reason) throws Exception {
    await(() -> server().condition().waiting().filter(w -> w.reason() == reason).isPresent());
    return onLoop(() -> server().condition().waiting().orElseThrow().text());
  }

  Path journal() {
    return configuration.state().resolve("coordination/journal");
  }

  <T> T onLoop(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    loop.execute(task);
    return task.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  /** Sends a request, and again while the store is unavailable, as clients do. */
  <T> T ask(Callable<CompletableFuture<T>> request) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (true) {
      CompletableFuture<T> answer = onLoop(request);
      Optional<StoreError> error =
          answer.handle((_, e) -> Optional.ofNullable(e).map(StoreCalls::error)).get();
      if (!error.equals(Optional.of(StoreError.UNAVAILABLE)) || System.nanoTime() > end) {
        return answer.get();
      }
    }
  }

  void put(String key, String value) throws Exception {
    var _ = ask(() -> calls.put(putting(key, value)));
  }

  static PutRequest putting(String key, String value) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFromUtf8(value))
        .build();
  }

  String get(String key) throws Exception {
    RangeRequest request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    return ask(() -> calls.range(request)).getKvs(0).getValue().toStringUtf8();
  }

  /** Waits until this replica serves in a view of so many members. 0 means that it has left. */
  void awaitMembers(int count) throws Exception {
    await(() -> {
      ReplicaState state = group.server().state();
      return state.round().map(round -> round.members().size()).orElse(0) == count
          && (count == 0 ? state.view().isEmpty() : group.server().condition().serving());
    });
  }

  /** Waits for a condition, which is tested on the loop at each tick. */
  void await(BooleanSupplier condition) throws Exception {
    CompletableFuture<Boolean> met = new CompletableFuture<>();
    Runnable test =
        () -> {
          if (condition.getAsBoolean()) {
            met.complete(true);
          }
        };
    loop.execute(test);
    Runnable stop = onLoop(() -> group.server().observe(test));
    assertTrue(met.get(PATIENCE_SECONDS, TimeUnit.SECONDS));
    loop.execute(stop);
  }

  @Override
  public void close() {
    if (!loop.isStopping()) {
      CompletableFuture.runAsync(group::leave, loop).join();
      loop.stop();
      left.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }
    assertEquals(List.of(), failures);
  }

  @Override
  public String role() {
    return CoordinationRole.NAME;
  }

  @Override
  public NodeConfiguration configuration() {
    return configuration;
  }

  @Override
  public EventLoop loop() {
    return loop;
  }

  @Override
  public Logger log() {
    return Logger.getLogger("test");
  }

  @Override
  public String build() {
    return "test";
  }

  @Override
  public long incarnation() {
    return 1;
  }

  @Override
  public Optional<Path> image() {
    return Optional.empty();
  }

  @Override
  public ClusterEngine openEngine() {
    left = new CompletableFuture<>();
    return new BothNodesUp(bus.engine(node()));
  }

  @Override
  public void fatal(Throwable cause) {
    failures.add(cause);
  }

  /** The bus knows only members. This adds the node whose replica is away to each view. */
  private final class BothNodesUp implements ClusterEngine {
    private final ClusterEngine engine;

    BothNodesUp(ClusterEngine engine) {
      this.engine = engine;
    }

    @Override
    public NodeName self() {
      return engine.self();
    }

    @Override
    public Group join(String name, EngineListener listener) throws EngineException {
      return engine.join(
          name,
          new EngineListener() {
            @Override
            public void viewChanged(View view) {
              listener.viewChanged(
                  new View(view.id(), peerIsUp ? NODES : view.members(), view.members(), 1, true));
            }

            @Override
            public void delivered(NodeName sender, Element message) {
              multicasts.incrementAndGet();
              listener.delivered(
                  sender,
                  peerPort.isPresent()
                      ? message.with("port", Integer.toString(peerPort.getAsInt()))
                      : message);
            }

            @Override
            public void disconnected(String reason) {
              listener.disconnected(reason);
            }
          });
    }

    @Override
    public void close() {
      engine.close();
      left.complete(true);
    }
  }
}
