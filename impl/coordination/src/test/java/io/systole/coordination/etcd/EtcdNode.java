package io.systole.coordination.etcd;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The real store of one node behind its port on loopback. The test moves its clock. */
final class EtcdNode implements StoreServer.World, AutoCloseable {
  /** No wait of a test that passes takes so long. */
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final NodeName NODE = new NodeName("n1");

  /** Like the loop of a daemon, it drops the tasks that come after its end. */
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new ThreadPoolExecutor.DiscardPolicy());

  private final Random draws = new Random(1);
  private final Deque<StoreEffect.Save> unsaved = new ArrayDeque<>();
  private final StoreServer store =
      new StoreServer(
          new StoreReplica(NODE, 2 << 20),
          Listing.newBuilder().addNodes(NODE.value()).build(),
          this);
  private final InetSocketAddress address;
  private final EtcdServer server;
  private Duration now = Duration.ZERO;
  private long views;

  EtcdNode(Optional<Logins> logins) throws IOException {
    this(logins, EtcdServerLimits.USUAL);
  }

  EtcdNode(Optional<Logins> logins, EtcdServerLimits limits) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = new InetSocketAddress(free.getInetAddress(), free.getLocalPort());
    }
    EtcdApi api =
        new EtcdApi(
            new StoreApiForClient(store, "test", "", ByteString.EMPTY, false),
            task -> thread.execute(() -> turn(task)),
            new EtcdApi.Site(() -> ImmutableMap.of("n1", "http://n1:2379"), 2 << 20),
            logins);
    server = EtcdServer.listen(address, api, Optional.empty(), limits);
    setQuorum(true);
  }

  InetSocketAddress address() {
    return address;
  }

  void setQuorum(boolean quorate) {
    ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.of(NODE);
    run(() -> store.viewChanged(new View(new ViewId(++views, NODE), nodes, nodes, 1, quorate)));
  }

  /** Lets time pass, with a tick before and after it. */
  void pass(Duration time) {
    run(() -> {
      store.tick();
      now = now.plus(time);
      store.tick();
    });
  }

  Store committed() {
    return CompletableFuture.supplyAsync(store::committed, thread).join();
  }

  @Override
  public Duration now() {
    return now;
  }

  @Override
  public long epochMillis() {
    return now.toMillis();
  }

  @Override
  public long draw() {
    return draws.nextLong();
  }

  @Override
  public void send(NodeName to, ReplicaMessage message) {
    throw new AssertionError("a single replica has no peer");
  }

  @Override
  public void setAside(Store displaced) {
    throw new AssertionError("a single replica has no other copy");
  }

  @Override
  public ImmutableList<String> warnings() {
    return ImmutableList.of();
  }

  @Override
  public void save(StoreEffect.Save save) {
    unsaved.add(save);
  }

  @Override
  public void close() {
    server.close();
    thread.shutdown();
  }

  private void run(Runnable task) {
    CompletableFuture.runAsync(() -> turn(task), thread).join();
  }

  private void turn(Runnable task) {
    task.run();
    while (!unsaved.isEmpty()) {
      store.saved(unsaved.remove());
    }
  }
}
