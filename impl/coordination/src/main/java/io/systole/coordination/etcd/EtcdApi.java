package io.systole.coordination.etcd;

import static io.systole.coordination.etcd.EtcdMethod.plain;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.etcd.EtcdMethod.Shape;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.AuthStatusResponse;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import io.systole.coordination.wire.EtcdWire.LoginResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Maps request paths to the methods of etcd's interface, and authenticates calls. */
public final class EtcdApi {
  /**
   * The etcd version that this server reports to clients. Kubernetes' installer kubeadm demands
   * 3.5.24. With version 3.5.13 or later, Kubernetes also asks for the progress of its watches, so
   * this server must answer those requests correctly.
   */
  static final String VERSION = "3.5.24";

  private static final String ETCD = "etcdserverpb.";

  private final StoreApiForClient unrestricted;
  private final Executor loop;
  private final Optional<Logins> logins;
  private final WatchHub hub;
  private final CallsRequiringLeader guard;
  private final HealthEndpoints probes;
  private final Map<String, EtcdMethod> byPath = new HashMap<>();

  /**
   * The settings that etcd's maintenance methods report to clients.
   *
   * @param urls the client URL of each node that is present, by node name
   * @param maxBytes the size limit of the store
   */
  public record Site(Supplier<ImmutableMap<String, String>> urls, long maxBytes) {}

  /** Creates the interface for a store. {@code loop} runs tasks on the server's thread. */
  public EtcdApi(
      StoreApiForClient unrestricted, Executor loop, Site site, Optional<Logins> logins) {
    this.unrestricted = unrestricted;
    this.loop = loop;
    this.logins = logins;
    this.hub = new WatchHub(unrestricted.server(), loop);
    this.guard = new CallsRequiringLeader(unrestricted.server());
    this.probes = new HealthEndpoints(unrestricted.server(), loop, site, hub);
    for (EtcdMethod method :
        Iterables.concat(
            keyMethods(),
            leaseMethods(),
            loginMethods(),
            new MaintenanceMethods(site).methods(),
            new LockAndElectionMethods(hub).methods())) {
      byPath.put("/" + method.grpc(), method);
      for (String path : method.json()) {
        byPath.put("/v3/" + path, method);
        byPath.put("/v3beta/" + path, method);
      }
    }
  }

  Optional<EtcdMethod> method(String path) {
    return Optional.ofNullable(byPath.get(path));
  }

  HealthEndpoints probes() {
    return probes;
  }

  /**
   * Marks a new connection as logged in if it has a user's certificate, or if the port requires no
   * login. Call it on the port's thread.
   */
  void greet(ConnectionUsage connection) {
    logins
        .map(users -> users.byCertificate(connection.caller("", false)))
        .orElse(Optional.of(""))
        .ifPresent(connection::admit);
  }

  /** Authenticates and opens a call before its request is read. Call it on the port's thread. */
  RequestThreadHandoff open(
      EtcdMethod method, Caller caller, ConnectionUsage connection, ResponseWriter out)
      throws StoreException {
    StoreApiForClient all =
        new StoreApiForClient(
            unrestricted.server(), unrestricted.cluster(), "", ByteString.EMPTY, caller.local());
    StoreApiForClient calls = method.isPublic() ? all : restrict(all, caller, connection);
    Supplier<CallHandler> start = () -> method.open().apply(calls, out);
    return new RequestThreadHandoff(
        method, loop, out, caller.needsLeader() ? () -> guard.guarded(method, out, start) : start);
  }

  private StoreApiForClient restrict(
      StoreApiForClient all, Caller caller, ConnectionUsage connection) throws StoreException {
    if (logins.isEmpty()) {
      return all;
    }
    String user = logins.get().user(caller);
    connection.admit(user);
    return logins.get().restrict(all, user);
  }

  private ImmutableList<EtcdMethod> keyMethods() {
    return ImmutableList.of(
        plain(
            ETCD + "KV/Range",
            RangeRequest.getDefaultInstance(),
            StoreApiForClient::range,
            "kv/range"),
        plain(ETCD + "KV/Put", PutRequest.getDefaultInstance(), StoreApiForClient::put, "kv/put"),
        plain(
            ETCD + "KV/DeleteRange",
            DeleteRequest.getDefaultInstance(),
            StoreApiForClient::delete,
            "kv/deleterange"),
        plain(ETCD + "KV/Txn", TxnRequest.getDefaultInstance(), StoreApiForClient::txn, "kv/txn"),
        plain(
            ETCD + "KV/Compact",
            CompactRequest.getDefaultInstance(),
            StoreApiForClient::compact,
            "kv/compaction"),
        EtcdMethod.streaming(
                Shape.DIALOGUE,
                ETCD + "Watch/Watch",
                WatchRequest.getDefaultInstance(),
                (calls, out) -> new WatchStream(calls, hub, out))
            .at("watch"));
  }

  private static ImmutableList<EtcdMethod> leaseMethods() {
    LeaseRequest lease = LeaseRequest.getDefaultInstance();
    return ImmutableList.of(
        plain(
            ETCD + "Lease/LeaseGrant",
            GrantRequest.getDefaultInstance(),
            StoreApiForClient::grant,
            "lease/grant"),
        EtcdMethod.answering(
                Shape.DIALOGUE, ETCD + "Lease/LeaseKeepAlive", lease, StoreApiForClient::renew)
            .at("lease/keepalive"),
        plain(
            ETCD + "Lease/LeaseRevoke",
            lease,
            StoreApiForClient::revoke,
            "lease/revoke",
            "kv/lease/revoke"),
        plain(
            ETCD + "Lease/LeaseTimeToLive",
            lease,
            StoreApiForClient::timeLeft,
            "lease/timetolive",
            "kv/lease/timetolive"),
        plain(
            ETCD + "Lease/LeaseLeases",
            NoFields.getDefaultInstance(),
            (calls, _) -> calls.leases(),
            "lease/leases",
            "kv/lease/leases"));
  }

  private ImmutableList<EtcdMethod> loginMethods() {
    return ImmutableList.of(
        plain(
            ETCD + "Auth/Authenticate",
            LoginRequest.getDefaultInstance(),
            this::logIn,
            "auth/authenticate"),
        plain(
            ETCD + "Auth/AuthStatus",
            NoFields.getDefaultInstance(),
            (calls, _) ->
                CompletableFuture.completedFuture(
                    AuthStatusResponse.newBuilder()
                        .setHeader(calls.header(calls.server().committed()))
                        .setEnabled(logins.isPresent())
                        .build()),
            "auth/status"));
  }

  private CompletableFuture<LoginResponse> logIn(StoreApiForClient calls, LoginRequest request)
      throws StoreException {
    ResponseHeader header = calls.header(calls.server().committed());
    return logins
        .orElseThrow(() -> new StoreException(StoreError.NO_LOGIN))
        .token(request)
        .thenApply(token -> LoginResponse.newBuilder().setHeader(header).setToken(token).build());
  }
}
