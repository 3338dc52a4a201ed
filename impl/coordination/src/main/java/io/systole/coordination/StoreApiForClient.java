package io.systole.coordination;

import com.google.common.base.Throwables;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.systole.coordination.store.RangeQuery;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.store.TransactionCheck;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.DeleteResponse;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.LeasesResponse;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.PutResponse;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The store's operations for one client. Only the server's thread may call them.
 *
 * @param user the user whose leases the client may use; an empty name allows all leases
 * @param prefix the prefix of the keys that the client may use
 * @param local whether the client runs on this node; if so, its leases end when this node is fenced
 * @param socket whether the client uses the local socket; the store reserves space for such clients
 */
public record StoreApiForClient(
    StoreServer server,
    String cluster,
    String user,
    ByteString prefix,
    boolean local,
    boolean socket) {
  public StoreApiForClient(
      StoreServer server, String cluster, String user, ByteString prefix, boolean local) {
    this(server, cluster, user, prefix, local, false);
  }

  public CompletableFuture<RangeResponse> range(RangeRequest request) throws StoreException {
    TransactionCheck.check(only(RequestOp.newBuilder().setRequestRange(request)), prefix);
    return (request.getSerializable() ? server.readOwnCopy() : server.read(false))
        .thenApply(read -> {
          try {
            return RangeQuery.run(read.store(), request).setHeader(header(read.store())).build();
          } catch (StoreException e) {
            throw new CompletionException(e);
          }
        });
  }

  public CompletableFuture<PutResponse> put(PutRequest request) throws StoreException {
    return txn(only(RequestOp.newBuilder().setRequestPut(request)))
        .thenApply(done ->
            done.getResponses(0).getResponsePut().toBuilder().setHeader(done.getHeader()).build());
  }

  public CompletableFuture<DeleteResponse> delete(DeleteRequest request) throws StoreException {
    return txn(only(RequestOp.newBuilder().setRequestDeleteRange(request)))
        .thenApply(done ->
            done.getResponses(0).getResponseDeleteRange().toBuilder()
                .setHeader(done.getHeader())
                .build());
  }

  public CompletableFuture<TxnResponse> txn(TxnRequest request) throws StoreException {
    TransactionCheck.check(request, prefix);
    return server
        .submit(command().setTxn(request))
        .thenApply(done -> done.answer().toBuilder().setHeader(header(done.store())).build());
  }

  /** Discards the history before a revision, for the keys that the client may use. */
  public CompletableFuture<HeaderResponse> compact(CompactRequest request) {
    return server
        .submit(command().setCompact(request.getRevision()).setPrefix(prefix))
        .thenApply(this::plain);
  }

  public CompletableFuture<LeaseResponse> grant(GrantRequest request) {
    long id =
        request.getID() == 0
            ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)
            : request.getID();
    return server
        .submit(command().setGrant(GrantRequest.newBuilder().setID(id).setTTL(request.getTTL())))
        .thenApply(done -> lease(done.store(), id).build());
  }

  /** Renews a lease. If the lease has ended, the answer has a TTL of 0. */
  public CompletableFuture<LeaseResponse> renew(LeaseRequest request) {
    return server
        .submit(command().setRenew(request.getID()))
        .thenApply(done -> lease(done.store(), request.getID()).build());
  }

  public CompletableFuture<HeaderResponse> revoke(LeaseRequest request) {
    return server.submit(command().setRevoke(request.getID())).thenApply(this::plain);
  }

  public CompletableFuture<LeaseResponse> timeLeft(LeaseRequest request) {
    return server
        .read(false)
        .thenApply(read -> {
          LeaseResponse.Builder answer = lease(read.store(), request.getID()).setTTL(-1);
          read.store()
              .lease(request.getID(), user)
              .ifPresent(lease ->
                  answer
                      .setTTL(Math.max(0, server.timeLeft(lease).toSeconds()))
                      .setGrantedTTL(lease.getSeconds())
                      .addAllKeys(
                          read.store().keysOf(lease.getId()).stream()
                              .filter(key -> request.getKeys() && key.startsWith(prefix))
                              .toList()));
          return answer.build();
        });
  }

  public CompletableFuture<LeasesResponse> leases() {
    return server
        .read(false)
        .thenApply(read ->
            LeasesResponse.newBuilder()
                .setHeader(header(read.store()))
                .addAllLeases(
                    read.store().leases().keySet().stream()
                        .filter(id -> read.store().lease(id, user).isPresent())
                        .map(id -> LeaseRequest.newBuilder().setID(id).build())
                        .toList())
                .build());
  }

  public ResponseHeader header(Store store) {
    return ResponseHeader.newBuilder()
        .setClusterId(id(cluster))
        .setMemberId(id(server.self().value()))
        .setRevision(store.revision())
        .setRaftTerm(server.state().copy().position().getTerm())
        .build();
  }

  /** The numeric id of a cluster or a node in etcd's interface. */
  public static long id(String name) {
    return Hashing.farmHashFingerprint64().hashString(name, StandardCharsets.UTF_8).asLong();
  }

  /** Maps a failure to the client's error. Unexpected ones are logged and become UNAVAILABLE. */
  public static StoreError error(Throwable failure) {
    if (Throwables.getRootCause(failure) instanceof StoreException refused) {
      return refused.error();
    }
    Logger.getLogger(StoreApiForClient.class.getName())
        .log(Level.SEVERE, "a request has failed", failure);
    return StoreError.UNAVAILABLE;
  }

  private StoreCommand.Builder command() {
    return StoreCommand.newBuilder()
        .setUser(user)
        .setSocket(socket)
        .setNode(local ? server.self().value() : "");
  }

  private static TxnRequest only(RequestOp.Builder operation) {
    return TxnRequest.newBuilder().addSuccess(operation).build();
  }

  private HeaderResponse plain(StoreCommandResult done) {
    return HeaderResponse.newBuilder().setHeader(header(done.store())).build();
  }

  private LeaseResponse.Builder lease(Store store, long id) {
    return LeaseResponse.newBuilder()
        .setHeader(header(store))
        .setID(id)
        .setTTL(store.lease(id, user).map(LeaseRecord::getSeconds).orElse(0L));
  }
}
