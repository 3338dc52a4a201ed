package io.systole.daemons.coordination;

import com.google.common.base.Throwables;
import io.systole.coordination.ConsentException;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreServer;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Answers the administrator's requests on the store's local socket: status, consent, snapshot and
 * restore. Only the event loop may use this.
 */
final class StoreAdminRequests implements AutoCloseable {
  private final RoleContext context;
  private final StoreServer server;
  private final StoreSnapshotTransfers transfers;
  private final Platform.Worker worker;
  private final Optional<EtcdPort> port;

  StoreAdminRequests(
      RoleContext context, StoreServer server, long maxBytes, Optional<EtcdPort> port) {
    this.port = port;
    this.context = context;
    this.server = server;
    this.transfers = new StoreSnapshotTransfers(maxBytes);
    this.worker = context.platform().worker("store-transfers");
    var _ =
        context
            .loop()
            .every(
                StoreSnapshotTransfers.PATIENCE,
                "transfers",
                () -> {
                  Duration now = server.now();
                  worker.execute(() -> transfers.dropAbandoned(now));
                });
  }

  /** Answers the request if it is an administrator's request, and returns whether it is. */
  boolean handles(IpcRequest request) {
    Optional<CompletableFuture<Element>> answer = answer(request.body(), request.peer());
    answer.ifPresent(pending -> {
      var _ =
          pending.whenComplete((done, failure) -> {
            if (failure == null) {
              request.reply(done);
            } else {
              request.fail(refusal(failure));
            }
          });
    });
    return answer.isPresent();
  }

  private Element status() {
    Element store = StoreStatusReports.status(server.condition(), ownCopy());
    return port.map(open -> open.describe(store)).orElse(store);
  }

  @Override
  public void close() {
    worker.close();
  }

  private Optional<CompletableFuture<Element>> answer(Element body, ConnectedClient peer) {
    Duration now = server.now();
    return switch (body.name()) {
      case "store-status" -> Optional.of(CompletableFuture.completedFuture(status()));
      case "store-usage" ->
          Optional.of(
              CompletableFuture.completedFuture(ownCopy())
                  .thenApplyAsync(StoreStatusReports::usage, worker));
      case "accept" -> Optional.of(jumped(server.accept(), "accepted the newest copy", peer));
      case "snapshot" ->
          Optional.of(
              (body.attribute("local", "").strip().equals("true")
                      ? server.readOwnCopy()
                      : server.read(false))
                  .thenApplyAsync(
                      read -> transfers.beginSnapshot(peer, read.store(), now), worker));
      case "next-piece" -> Optional.of(aside(() -> transfers.nextPiece(peer, now)));
      case "restore-part" ->
          Optional.of(
              aside(() -> {
                transfers.receive(peer, StoreClientRequests.bytes(body, "data"), now);
                return Element.of("ok");
              }));
      case "restore" ->
          Optional.of(
              jumped(
                  aside(() -> transfers.received(peer))
                      .thenComposeAsync(server::restore, context.loop()),
                  "restored a snapshot",
                  peer));
      default -> Optional.empty();
    };
  }

  /** Returns this replica's local data, without waiting for other replicas. */
  private Store ownCopy() {
    CompletableFuture<StoreCommandResult> own = server.readOwnCopy();
    return own.state() == Future.State.SUCCESS ? own.resultNow().store() : server.committed();
  }

  private <T> CompletableFuture<T> aside(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, worker);
  }

  private CompletableFuture<Element> jumped(
      CompletableFuture<Long> done, String deed, ConnectedClient peer) {
    return done.thenApply(revision -> {
      context
          .log()
          .warning(
              peer.credentials().user() + " has " + deed + "; the revision is now " + revision);
      return Element.of("jumped", "revision", Long.toString(revision));
    });
  }

  private static IpcError refusal(Throwable failure) {
    return switch (Throwables.getRootCause(failure)) {
      case StoreSnapshotTransfers.Refused refused -> refused.error();
      case ConsentException refused ->
          new IpcError("refused", String.valueOf(refused.getMessage()), "");
      default -> StoreClientRequests.refusal(StoreApiForClient.error(failure));
    };
  }
}
