package io.systole.coordination.etcd;

import static io.systole.coordination.etcd.EtcdMethod.plain;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.store.KeyRange;
import io.systole.coordination.store.RangeQuery;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.store.TransactionCheck;
import io.systole.coordination.wire.EtcdWire.AlarmRequest;
import io.systole.coordination.wire.EtcdWire.AlarmResponse;
import io.systole.coordination.wire.EtcdWire.EtcdMember;
import io.systole.coordination.wire.EtcdWire.HashRequest;
import io.systole.coordination.wire.EtcdWire.HashResponse;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.MemberAlarm;
import io.systole.coordination.wire.EtcdWire.MembersResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.StatusResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** etcd's methods for monitoring and maintenance. Only the server's thread may use them. */
final class MaintenanceMethods {
  private static final String SERVICE = "etcdserverpb.Maintenance/";
  private static final int MAX_WAITING_HASHES = 8;

  /**
   * The store raises etcd's alarm NOSPACE when its free space falls below a threshold. The
   * threshold is 1/16 of the size limit, or the largest allowed request if that is smaller.
   */
  private static final int FREE_SHARE = 16;

  private final EtcdApi.Site site;
  private final BlockingTaskThread hasher = new BlockingTaskThread("hashes", MAX_WAITING_HASHES);
  private final BlockingTaskThread snapshotWriter =
      new BlockingTaskThread("snapshots", 2 * SnapshotStream.MAX_STREAMS);
  private final Set<SnapshotStream> snapshots = new HashSet<>();

  MaintenanceMethods(EtcdApi.Site site) {
    this.site = site;
  }

  ImmutableList<EtcdMethod> methods() {
    NoFields none = NoFields.getDefaultInstance();
    return ImmutableList.of(
        plain(
            "etcdserverpb.Cluster/MemberList",
            none,
            (calls, _) -> members(calls),
            "cluster/member/list"),
        EtcdMethod.streaming(
                EtcdMethod.Shape.ANSWERS,
                SERVICE + "Snapshot",
                none,
                (calls, out) -> new SnapshotStream(calls, out, snapshotWriter, snapshots))
            .at("maintenance/snapshot"),
        plain(SERVICE + "Status", none, (calls, _) -> status(calls), "maintenance/status"),
        plain(
            SERVICE + "Alarm",
            AlarmRequest.getDefaultInstance(),
            this::alarms,
            "maintenance/alarm"),
        plain(
            SERVICE + "HashKV",
            HashRequest.getDefaultInstance(),
            this::hash,
            "maintenance/hashkv",
            "maintenance/hash"),
        plain(
            SERVICE + "Defragment",
            none,
            (calls, _) -> defragment(calls),
            "maintenance/defragment"));
  }

  private CompletableFuture<MembersResponse> members(StoreApiForClient calls) {
    MembersResponse.Builder answer =
        MembersResponse.newBuilder()
            .setHeader(calls.header(Store.EMPTY).toBuilder().clearRevision());
    site.urls()
        .get()
        .forEach((name, url) ->
            answer.addMembers(
                EtcdMember.newBuilder()
                    .setID(StoreApiForClient.id(name))
                    .setName(name)
                    .addClientURLs(url)));
    return CompletableFuture.completedFuture(answer.build());
  }

  /** Reports the status. A replica that does not serve lists the reason among the errors. */
  private CompletableFuture<StatusResponse> status(StoreApiForClient calls) {
    Store store = calls.server().committed();
    StoreHealth condition = calls.server().condition();
    long index =
        condition.replicas().stream()
            .filter(replica -> replica.node().equals(calls.server().self()))
            .mapToLong(StoreHealth.Replica::index)
            .sum();
    StatusResponse.Builder answer =
        StatusResponse.newBuilder()
            .setHeader(calls.header(store))
            .setVersion(EtcdApi.VERSION)
            .setDbSize(store.bytes())
            .setDbSizeInUse(store.bytes())
            .setLeader(
                condition.leader().map(node -> StoreApiForClient.id(node.value())).orElse(0L))
            .setRaftIndex(index)
            .setRaftAppliedIndex(index)
            .setRaftTerm(calls.server().term());
    condition
        .waiting()
        .ifPresent(why -> answer.addErrors(CallStatus.NO_LEADER.text()).addErrors(why.text()));
    if (isFull(store)) {
      answer.addErrors("alarm:NOSPACE");
    }
    return CompletableFuture.completedFuture(answer.build());
  }

  /** Lists the alarm NOSPACE while the store is full. No client can raise or clear it. */
  private CompletableFuture<AlarmResponse> alarms(StoreApiForClient calls, AlarmRequest request)
      throws StoreException {
    StoreError.UNKNOWN_METHOD.when(request.getAction() == AlarmRequest.Action.ACTIVATE);
    return calls
        .server()
        .read(false)
        .thenApply(read -> {
          ResponseHeader header = calls.header(read.store());
          AlarmResponse.Builder answer = AlarmResponse.newBuilder().setHeader(header);
          if (request.getAction() == AlarmRequest.Action.GET && isFull(read.store())) {
            answer.addAlarms(
                MemberAlarm.newBuilder()
                    .setMemberID(header.getMemberId())
                    .setAlarm(MemberAlarm.Type.NOSPACE));
          }
          return answer.build();
        });
  }

  private boolean isFull(Store store) {
    return store.room().isFull()
        || site.maxBytes() - store.bytes()
            < Math.min(site.maxBytes() / FREE_SHARE, TransactionCheck.MAX_BYTES);
  }

  /** A checksum of this replica's keys at a revision. Replicas with equal keys have equal sums. */
  private CompletableFuture<HashResponse> hash(StoreApiForClient calls, HashRequest request)
      throws StoreException {
    StoreError.DENIED.when(!calls.prefix().isEmpty());
    KeyRange all = KeyRange.prefix(ByteString.EMPTY);
    RangeRequest range =
        RangeRequest.newBuilder()
            .setKey(all.from())
            .setRangeEnd(all.end())
            .setRevision(request.getRevision())
            .build();
    return calls
        .server()
        .read(true)
        .thenCompose(read -> {
          Store store = read.store();
          HashResponse.Builder answer =
              HashResponse.newBuilder()
                  .setHeader(calls.header(store))
                  .setCompactRevision(store.history().compacted())
                  .setHashRevision(
                      range.getRevision() > 0 ? range.getRevision() : store.revision());
          return hasher.run(() -> {
            Hasher sum = Hashing.crc32c().newHasher();
            RangeQuery.run(store, range)
                .getKvsList()
                .forEach(pair -> sum.putBytes(pair.toByteArray()));
            return answer.setHash(sum.hash().asInt()).build();
          });
        });
  }

  /** Does nothing, because the journal compacts itself whenever it has grown. */
  private static CompletableFuture<HeaderResponse> defragment(StoreApiForClient calls)
      throws StoreException {
    StoreError.DENIED.when(!calls.prefix().isEmpty());
    return CompletableFuture.completedFuture(
        HeaderResponse.newBuilder().setHeader(calls.header(calls.server().committed())).build());
  }
}
