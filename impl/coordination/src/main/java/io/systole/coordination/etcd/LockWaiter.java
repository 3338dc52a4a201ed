package io.systole.coordination.etcd;

import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.store.KeyRange;
import io.systole.coordination.store.RangeQuery;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.CampaignResponse;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.EtcdWire.LeaderKey;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.QueueRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One client's wait for a lock or for the lead in an election. Each waiter writes a key below
 * {@code NAME/}, and the oldest key wins, as with {@code etcdctl lock} and {@code systole lock}.
 * Only the server's thread may use this class.
 */
final class LockWaiter {
  private static final CallStatus EXPIRED = new CallStatus(2, "mutex: session is expired");

  /** The lifetime of the lease that is granted to a client that names no lease. */
  private static final long LEASE_SECONDS = 60;

  private final StoreApiForClient calls;
  private final WatchHub hub;
  private final ByteString name;
  private final CompletableFuture<CampaignResponse> turn = new CompletableFuture<>();
  private final List<WatchHub.Watcher> watchers = new ArrayList<>();
  private LeaderKey own = LeaderKey.getDefaultInstance();
  private long writtenAt;

  /**
   * Whether to delete the client's key from the lock's queue if this wait is canceled. False if an
   * earlier request wrote the key, because the client may already hold the lock through that key.
   */
  private boolean removable;

  private LockWaiter(StoreApiForClient calls, WatchHub hub, ByteString name) {
    this.calls = calls;
    this.hub = hub;
    this.name = name;
  }

  /** Joins the queue, and completes when the client is first. Cancelling leaves the queue. */
  static CompletableFuture<CampaignResponse> join(
      StoreApiForClient calls, WatchHub hub, QueueRequest request) throws StoreException {
    StoreError.DENIED.when(!queue(request.getName()).isBelow(calls.prefix()));
    LockWaiter place = new LockWaiter(calls, hub, request.getName());
    CompletableFuture<Long> lease =
        request.getLease() != 0
            ? CompletableFuture.completedFuture(request.getLease())
            : calls
                .grant(GrantRequest.newBuilder().setTTL(LEASE_SECONDS).build())
                .thenApply(LeaseResponse::getID);
    var _ =
        lease
            .thenCompose(
                id -> BlockingTaskThread.unchecked(() -> place.enter(id, request.getValue())))
            .exceptionally(place.turn::completeExceptionally);
    return place.turn;
  }

  static KeyRange queue(ByteString name) {
    return KeyRange.prefix(name.concat(ByteString.copyFromUtf8("/")));
  }

  static RangeRequest.Builder first(ByteString name) {
    return RangeRequest.newBuilder()
        .setKey(queue(name).from())
        .setRangeEnd(queue(name).end())
        .setSortTarget(RangeRequest.Target.CREATE)
        .setLimit(1);
  }

  static Optional<KeyValue> find(Store store, RangeRequest.Builder request) {
    return BlockingTaskThread.unchecked(() -> RangeQuery.run(store, request.build()))
        .getKvsList()
        .stream()
        .findFirst();
  }

  /** Writes the client's key. If the key exists, the client keeps its place in the queue. */
  private CompletableFuture<Boolean> enter(long lease, ByteString value) throws StoreException {
    ByteString key = queue(name).from().concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    return calls
        .put(
            PutRequest.newBuilder()
                .setKey(key)
                .setValue(value)
                .setLease(lease)
                .setPrevKv(true)
                .build())
        .thenApply(done -> {
          writtenAt = done.getHeader().getRevision();
          removable = !done.hasPrevKv();
          long created = removable ? writtenAt : done.getPrevKv().getCreateRevision();
          own =
              LeaderKey.newBuilder()
                  .setName(name)
                  .setKey(key)
                  .setRev(created)
                  .setLease(lease)
                  .build();
          var _ = turn.whenComplete((_, _) -> leave());
          Store _ = hub.advance();
          look();
          return true;
        });
  }

  /**
   * Grants the lock if the client's key is the oldest in the queue. Otherwise checks again when the
   * client's key or the next older key changes.
   */
  private void look() {
    if (turn.isDone()) {
      return;
    }
    Store store = calls.server().committed();
    Optional<KeyValue> before =
        find(
            store,
            first(name)
                .setSortOrder(RangeRequest.Order.DESCEND)
                .setMaxCreateRevision(own.getRev() - 1));
    if (find(store, RangeRequest.newBuilder().setKey(own.getKey()))
        .filter(pair -> pair.getCreateRevision() == own.getRev())
        .isEmpty()) {
      turn.completeExceptionally(EXPIRED.failure());
    } else if (before.isEmpty()) {
      turn.complete(
          CampaignResponse.newBuilder().setHeader(calls.header(store)).setLeader(own).build());
    } else {
      removable = true;
      stopWatching();
      watchers.add(WatchHub.Watcher.of(KeyRange.of(own.getKey()), this::look));
      watchers.add(WatchHub.Watcher.of(KeyRange.of(before.get().getKey()), this::look));
      watchers.forEach(hub::add);
    }
  }

  /** Deletes the key of a cancelled wait, unless the client has written the key again since. */
  private void leave() {
    stopWatching();
    if (turn.isCancelled() && removable) {
      TxnRequest removal =
          TxnRequest.newBuilder()
              .addCompare(
                  Compare.newBuilder()
                      .setKey(own.getKey())
                      .setTarget(Compare.Target.MOD)
                      .setModRevision(writtenAt))
              .addSuccess(
                  RequestOp.newBuilder()
                      .setRequestDeleteRange(DeleteRequest.newBuilder().setKey(own.getKey())))
              .build();
      // If the removal fails, the key ends with its lease.
      var _ = BlockingTaskThread.unchecked(() -> calls.txn(removal));
    }
  }

  private void stopWatching() {
    watchers.forEach(hub::remove);
    watchers.clear();
  }
}
