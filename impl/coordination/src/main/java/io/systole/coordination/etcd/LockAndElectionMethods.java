package io.systole.coordination.etcd;

import static io.systole.coordination.etcd.EtcdMethod.plain;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.etcd.EtcdMethod.Shape;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.CampaignResponse;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.LeaderRequest;
import io.systole.coordination.wire.EtcdWire.LeaderResponse;
import io.systole.coordination.wire.EtcdWire.LockResponse;
import io.systole.coordination.wire.EtcdWire.ProclaimRequest;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.QueueRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import io.systole.coordination.wire.EtcdWire.UnlockRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** etcd's services Lock and Election, in which the server waits on behalf of the client. */
record LockAndElectionMethods(WatchHub hub) {
  private static final String ELECTION = "v3electionpb.Election/";
  private static final CallStatus NOT_LEADER = new CallStatus(2, "election: not leader");
  private static final CallStatus NO_LEADER = new CallStatus(2, "election: no leader");
  private static final CallStatus NO_LEADER_KEY =
      new CallStatus(2, "\"leader\" field must be provided");

  ImmutableList<EtcdMethod> methods() {
    QueueRequest queue = QueueRequest.getDefaultInstance();
    ProclaimRequest proclaim = ProclaimRequest.getDefaultInstance();
    LeaderRequest leader = LeaderRequest.getDefaultInstance();
    return ImmutableList.of(
        EtcdMethod.answering(Shape.WAITING, "v3lockpb.Lock/Lock", queue, this::lock)
            .at("lock/lock"),
        plain(
            "v3lockpb.Lock/Unlock",
            UnlockRequest.getDefaultInstance(),
            LockAndElectionMethods::unlock,
            "lock/unlock"),
        EtcdMethod.answering(
                Shape.WAITING,
                ELECTION + "Campaign",
                queue,
                (calls, request) -> LockWaiter.join(calls, hub, request))
            .at("election/campaign"),
        plain(
            ELECTION + "Proclaim", proclaim, LockAndElectionMethods::proclaim, "election/proclaim"),
        plain(ELECTION + "Resign", proclaim, LockAndElectionMethods::resign, "election/resign"),
        plain(ELECTION + "Leader", leader, LockAndElectionMethods::leader, "election/leader"),
        EtcdMethod.streaming(
                Shape.ANSWERS,
                ELECTION + "Observe",
                leader,
                (calls, out) -> new Observer(calls, hub, out))
            .at("election/observe"));
  }

  private CompletableFuture<LockResponse> lock(StoreApiForClient calls, QueueRequest request)
      throws StoreException {
    CompletableFuture<CampaignResponse> turn = LockWaiter.join(calls, hub, request);
    CompletableFuture<LockResponse> answer =
        turn.thenApply(first ->
            LockResponse.newBuilder()
                .setHeader(first.getHeader())
                .setKey(first.getLeader().getKey())
                .build());
    var _ = answer.whenComplete((_, _) -> turn.cancel(false));
    return answer;
  }

  private static CompletableFuture<HeaderResponse> unlock(
      StoreApiForClient calls, UnlockRequest request) throws StoreException {
    return calls
        .delete(DeleteRequest.newBuilder().setKey(request.getKey()).build())
        .thenApply(done -> HeaderResponse.newBuilder().setHeader(done.getHeader()).build());
  }

  private static CompletableFuture<HeaderResponse> proclaim(
      StoreApiForClient calls, ProclaimRequest request) throws StoreException {
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(request.getLeader().getKey())
            .setValue(request.getValue())
            .setIgnoreLease(true);
    return asLeader(calls, request, RequestOp.newBuilder().setRequestPut(put))
        .thenApply(done -> {
          if (!done.getSucceeded()) {
            throw NOT_LEADER.failure();
          }
          return HeaderResponse.newBuilder().setHeader(done.getHeader()).build();
        });
  }

  private static CompletableFuture<HeaderResponse> resign(
      StoreApiForClient calls, ProclaimRequest request) throws StoreException {
    DeleteRequest.Builder delete = DeleteRequest.newBuilder().setKey(request.getLeader().getKey());
    return asLeader(calls, request, RequestOp.newBuilder().setRequestDeleteRange(delete))
        .thenApply(done -> HeaderResponse.newBuilder().setHeader(done.getHeader()).build());
  }

  private static CompletableFuture<TxnResponse> asLeader(
      StoreApiForClient calls, ProclaimRequest request, RequestOp.Builder operation)
      throws StoreException {
    if (!request.hasLeader()) {
      return CompletableFuture.failedFuture(NO_LEADER_KEY.failure());
    }
    return calls.txn(
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(request.getLeader().getKey())
                    .setTarget(Compare.Target.CREATE)
                    .setCreateRevision(request.getLeader().getRev()))
            .addSuccess(operation)
            .build());
  }

  private static CompletableFuture<LeaderResponse> leader(
      StoreApiForClient calls, LeaderRequest request) throws StoreException {
    return calls
        .range(LockWaiter.first(request.getName()).build())
        .thenApply(found -> {
          if (found.getKvsCount() == 0) {
            throw NO_LEADER.failure();
          }
          return LeaderResponse.newBuilder()
              .setHeader(found.getHeader())
              .setKv(found.getKvs(0))
              .build();
        });
  }

  /** Reports each new leader and each new value. A slow client receives only the latest state. */
  private static final class Observer implements CallHandler {
    private final StoreApiForClient calls;
    private final WatchHub hub;
    private final ResponseSender out;
    private Optional<WatchHub.Watcher> watcher = Optional.empty();
    private long reported;
    private boolean cancelled;

    Observer(StoreApiForClient calls, WatchHub hub, ResponseSender out) {
      this.calls = calls;
      this.hub = hub;
      this.out = out;
    }

    @Override
    public void request(Message request) throws StoreException {
      ByteString name = ((LeaderRequest) request).getName();
      out.endOnFailure(calls.range(LockWaiter.first(name).build()).thenRun(() -> begin(name)));
    }

    @Override
    public void cancel() {
      cancelled = true;
      watcher.ifPresent(hub::remove);
    }

    private void begin(ByteString name) {
      if (!cancelled) {
        Store _ = hub.advance();
        watcher = Optional.of(WatchHub.Watcher.of(LockWaiter.queue(name), () -> look(name)));
        watcher.ifPresent(hub::add);
        look(name);
      }
    }

    private void look(ByteString name) {
      if (!out.hasRoom()) {
        hub.whenRoom(out, () -> look(name));
        return;
      }
      Store store = calls.server().committed();
      LockWaiter.find(store, LockWaiter.first(name))
          .filter(leader -> leader.getModRevision() != reported)
          .ifPresent(leader -> {
            reported = leader.getModRevision();
            out.send(
                LeaderResponse.newBuilder().setHeader(calls.header(store)).setKv(leader).build());
          });
    }
  }
}
