package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.daemons.runtime.RoleContext;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The replica of a node in a cluster of two, n1 and n2, with its journal. */
final class StoreNode extends RoleNode {
  final RoleContext context;
  final StoreApiForClient calls;
  private final StoreReplicaShell group;

  /** Prepares a replica with that element {@code <coordination>}. It has not joined yet. */
  StoreNode(MemoryCluster cluster, String name, Path folder, String coordination) throws Exception {
    super(
        NodeSettings.write(
            folder.resolve(name),
            name,
            NodeSettings.engine(2).replace("<engine", "<engine two-node='true'") + coordination),
        cluster);
    context = context(CoordinationRole.NAME);
    group = new StoreReplicaShell(context, configuration().coordination().orElseThrow());
    calls = new StoreApiForClient(group.server(), "test", "", ByteString.EMPTY, true);
  }

  /** The replica reads the real clock, so its short timers follow that clock. */
  void join() {
    timers().useClockUpTo(StoreReplicaShell.RETRY.dividedBy(2));
    context.loop().execute(group::join);
    var _ = context.loop().every(StoreServer.TICK, "tick", group::tick);
  }

  StoreServer server() {
    return group.server();
  }

  /** Waits until the replica waits for that reason, and returns its text. */
  String awaitReason(StoreHealth.Reason reason) throws Exception {
    await(() -> server().condition().waiting().filter(w -> w.reason() == reason).isPresent());
    return onLoop(() -> server().condition().waiting().orElseThrow().text());
  }

  Path journal() {
    return configuration().state().resolve("coordination/journal");
  }

  /** Sends a request, and again while the store is unavailable, as clients do. */
  <T> T call(Callable<CompletableFuture<T>> request) throws Exception {
    long end = System.nanoTime() + Timeouts.HANG.toNanos();
    while (true) {
      CompletableFuture<T> answer = onLoop(request);
      Optional<StoreError> error =
          answer.handle((_, e) -> Optional.ofNullable(e).map(StoreApiForClient::error)).get();
      if (!error.equals(Optional.of(StoreError.UNAVAILABLE)) || System.nanoTime() > end) {
        return answer.get();
      }
    }
  }

  void put(String key, String value) throws Exception {
    var _ = call(() -> calls.put(putting(key, value)));
  }

  static PutRequest putting(String key, String value) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFromUtf8(value))
        .build();
  }

  String get(String key) throws Exception {
    RangeRequest request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    return call(() -> calls.range(request)).getKvs(0).getValue().toStringUtf8();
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
    context.loop().execute(test);
    Runnable stop = onLoop(() -> group.server().observe(test));
    assertTrue(Timeouts.await(met));
    context.loop().execute(stop);
  }

  @Override
  public void close() {
    if (!context.loop().isStopping()) {
      CompletableFuture.runAsync(group::leave, context.loop()).join();
    }
    super.close();
    assertEquals(List.of(), failures().waiting());
  }
}
