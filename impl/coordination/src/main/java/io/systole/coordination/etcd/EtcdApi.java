package io.systole.coordination.etcd;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.EtcdMember;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import io.systole.coordination.wire.EtcdWire.LoginResponse;
import io.systole.coordination.wire.EtcdWire.MembersResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.StatusResponse;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The methods, and the way from a connection's thread to that of the server. */
public final class EtcdApi {
  /** The version of etcd whose interface this is. Clients choose their paths by it. */
  static final String VERSION = "3.4.0";

  private final StoreCalls unrestricted;
  private final Executor loop;
  private final ImmutableMap<String, String> urls;
  private final Optional<Logins> logins;
  private final Map<String, EtcdMethod> byPath = new HashMap<>();

  /**
   * Serves a store.
   *
   * @param loop the thread of the server
   * @param urls at which clients reach the nodes, by name
   */
  public EtcdApi(
      StoreCalls unrestricted,
      Executor loop,
      ImmutableMap<String, String> urls,
      Optional<Logins> logins) {
    this.unrestricted = unrestricted;
    this.loop = loop;
    this.urls = urls;
    this.logins = logins;
    for (EtcdMethod method : methods()) {
      byPath.put("/etcdserverpb." + method.grpc(), method);
      for (String path : method.json()) {
        byPath.put("/v3/" + path, method);
        byPath.put("/v3beta/" + path, method);
      }
    }
  }

  static String text(StoreError error) {
    return "etcdserver: " + error.text();
  }

  Optional<EtcdMethod> method(String path) {
    return Optional.ofNullable(byPath.get(path));
  }

  /** Whether the store can be read now. */
  CompletableFuture<Boolean> health() {
    return CompletableFuture.completedFuture(false)
        .thenComposeAsync(unrestricted.server()::read, loop)
        .handle((_, failure) -> failure == null);
  }

  /** Begins a call. The conversation is for the thread of the connection. */
  Conversation open(EtcdMethod method, String token, SocketAddress client, Responses out)
      throws StoreException {
    boolean local =
        client instanceof InetSocketAddress address && address.getAddress().isLoopbackAddress();
    StoreCalls all =
        new StoreCalls(unrestricted.server(), unrestricted.cluster(), "", ByteString.EMPTY, local);
    StoreCalls calls =
        logins.isEmpty() || method.isPublic() ? all : logins.get().restrict(all, token);
    return new OnLoop(loop, Suppliers.memoize(() -> method.open().apply(calls, out)), out);
  }

  private ImmutableList<EtcdMethod> methods() {
    LeaseRequest lease = LeaseRequest.getDefaultInstance();
    NoFields none = NoFields.getDefaultInstance();
    return ImmutableList.of(
        EtcdMethod.of("KV/Range", RangeRequest.getDefaultInstance(), StoreCalls::range, "kv/range"),
        EtcdMethod.of("KV/Put", PutRequest.getDefaultInstance(), StoreCalls::put, "kv/put"),
        EtcdMethod.of(
            "KV/DeleteRange",
            DeleteRequest.getDefaultInstance(),
            StoreCalls::delete,
            "kv/deleterange"),
        EtcdMethod.of("KV/Txn", TxnRequest.getDefaultInstance(), StoreCalls::txn, "kv/txn"),
        EtcdMethod.of(
            "KV/Compact",
            CompactRequest.getDefaultInstance(),
            StoreCalls::compact,
            "kv/compaction"),
        new EtcdMethod(
            "Watch/Watch",
            ImmutableList.of("watch"),
            WatchRequest.getDefaultInstance(),
            WatchStream::new),
        EtcdMethod.of(
            "Lease/LeaseGrant",
            GrantRequest.getDefaultInstance(),
            StoreCalls::grant,
            "lease/grant"),
        EtcdMethod.of("Lease/LeaseKeepAlive", lease, StoreCalls::renew, "lease/keepalive"),
        EtcdMethod.of(
            "Lease/LeaseRevoke", lease, StoreCalls::revoke, "lease/revoke", "kv/lease/revoke"),
        EtcdMethod.of(
            "Lease/LeaseTimeToLive",
            lease,
            StoreCalls::timeLeft,
            "lease/timetolive",
            "kv/lease/timetolive"),
        EtcdMethod.of(
            "Lease/LeaseLeases",
            none,
            (calls, _) -> calls.leases(),
            "lease/leases",
            "kv/lease/leases"),
        EtcdMethod.of(
            "Cluster/MemberList", none, (calls, _) -> members(calls), "cluster/member/list"),
        EtcdMethod.of(
            "Maintenance/Status", none, (calls, _) -> status(calls), "maintenance/status"),
        EtcdMethod.of(
            "Auth/Authenticate",
            LoginRequest.getDefaultInstance(),
            this::logIn,
            "auth/authenticate"));
  }

  private CompletableFuture<MembersResponse> members(StoreCalls calls) {
    MembersResponse.Builder answer =
        MembersResponse.newBuilder()
            .setHeader(calls.header(Store.EMPTY).toBuilder().clearRevision());
    urls.forEach((name, url) ->
        answer.addMembers(
            EtcdMember.newBuilder().setID(StoreCalls.id(name)).setName(name).addClientURLs(url)));
    return CompletableFuture.completedFuture(answer.build());
  }

  private static CompletableFuture<StatusResponse> status(StoreCalls calls) {
    return calls
        .server()
        .read(true)
        .thenApply(read -> {
          ReplicaState state = calls.server().state();
          return StatusResponse.newBuilder()
              .setHeader(calls.header(read.store()))
              .setVersion(VERSION)
              .setDbSize(read.store().bytes())
              .setLeader(StoreCalls.id(state.round().orElseThrow().leader().value()))
              .setRaftIndex(state.copy().position().getIndex())
              .setRaftTerm(state.copy().position().getTerm())
              .build();
        });
  }

  private CompletableFuture<LoginResponse> logIn(StoreCalls calls, LoginRequest request)
      throws StoreException {
    ResponseHeader header = calls.header(calls.server().committed());
    return logins
        .orElseThrow(() -> new StoreException(StoreError.NO_LOGIN))
        .token(request)
        .thenApply(token -> LoginResponse.newBuilder().setHeader(header).setToken(token).build());
  }

  private record OnLoop(Executor loop, Supplier<Conversation> inner, Responses out)
      implements Conversation {
    @Override
    public void request(Message request) {
      loop.execute(() -> {
        try {
          inner.get().request(request);
        } catch (StoreException e) {
          out.end(Optional.of(e.error()));
        }
      });
    }

    @Override
    public void lastRequest() {
      loop.execute(() -> inner.get().lastRequest());
    }

    @Override
    public void cancel() {
      loop.execute(() -> inner.get().cancel());
    }
  }
}
