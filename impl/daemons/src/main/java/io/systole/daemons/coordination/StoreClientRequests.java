package io.systole.daemons.coordination;

import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreServer;
import io.systole.coordination.store.KeyRange;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Answers applications on the store's local socket ({@code schemas/ipc/coordination.rnc}). Only the
 * event loop may use this.
 */
record StoreClientRequests(StoreApiForClient calls) {
  void requested(IpcRequest request) {
    try {
      var _ =
          answer(request)
              .whenComplete((answer, failure) -> {
                if (failure == null) {
                  request.reply(answer);
                } else {
                  request.fail(refusal(StoreApiForClient.error(failure)));
                }
              });
    } catch (StoreException e) {
      request.fail(refusal(e.error()));
    }
  }

  private CompletableFuture<Element> answer(IpcRequest request) throws StoreException {
    Element body = request.body();
    KeyRange keys =
        body.attribute("prefix", "").strip().equals("true")
            ? KeyRange.prefix(bytes(body, "key"))
            : KeyRange.of(bytes(body, "key"));
    LeaseRequest lease = LeaseRequest.newBuilder().setID(number(body, "lease")).build();
    return switch (body.name()) {
      case "get" ->
          calls
              .range(RangeRequest.newBuilder().setKey(keys.from()).setRangeEnd(keys.end()).build())
              .thenApply(found -> entries(found.getHeader().getRevision(), found.getKvsList()));
      case "put" ->
          write(
              body,
              RequestOp.newBuilder()
                  .setRequestPut(
                      PutRequest.newBuilder()
                          .setKey(keys.from())
                          .setValue(bytes(body, "value"))
                          .setLease(lease.getID())));
      case "delete" ->
          write(
              body,
              RequestOp.newBuilder()
                  .setRequestDeleteRange(
                      DeleteRequest.newBuilder().setKey(keys.from()).setRangeEnd(keys.end())));
      case "grant" ->
          calls
              .grant(GrantRequest.newBuilder().setTTL(number(body, "seconds")).build())
              .thenApply(StoreClientRequests::lease);
      case "renew" -> calls.renew(lease).thenApply(StoreClientRequests::lease);
      case "revoke" -> calls.revoke(lease).thenApply(done -> written(done.getHeader(), true));
      case "changes" -> calls.server().read(true).thenCompose(_ -> changes(request, keys));
      default -> throw new StoreException(StoreError.UNKNOWN_METHOD);
    };
  }

  private CompletableFuture<Element> write(Element body, RequestOp.Builder operation)
      throws StoreException {
    TxnRequest.Builder request = TxnRequest.newBuilder().addSuccess(operation);
    if (body.has("if-changed")) {
      request.addCompare(
          Compare.newBuilder()
              .setKey(bytes(body, "key"))
              .setTarget(Compare.Target.MOD)
              .setModRevision(number(body, "if-changed")));
    }
    return calls
        .txn(request.build())
        .thenApply(done -> written(done.getHeader(), done.getSucceeded()));
  }

  /** Completes when a key has changed after the requested revision, or the wait is over. */
  private CompletableFuture<Element> changes(IpcRequest request, KeyRange keys) {
    StoreServer server = calls.server();
    Duration end = server.now().plusMillis(number(request.body(), "wait"));
    AtomicLong seen = new AtomicLong(number(request.body(), "after"));
    CompletableFuture<Element> answer = new CompletableFuture<>();
    Runnable look =
        () -> {
          Store store = server.committed();
          long after = seen.getAndAccumulate(store.revision(), Math::max);
          List<KeyValue> changed =
              store.history().kept().tailMap(after, false).values().stream()
                  .flatMap(revision -> revision.getEventsList().stream())
                  .map(KeyEvent::getKv)
                  .filter(pair -> keys.contains(pair.getKey()))
                  .toList();
          if (after < store.compacted(keys) - 1) {
            answer.completeExceptionally(new StoreException(StoreError.COMPACTED));
          } else if (!changed.isEmpty()
              || server.now().compareTo(end) >= 0
              || !request.peer().isOpen()) {
            answer.complete(entries(seen.get(), changed));
          }
        };
    Runnable stop = server.observe(look);
    look.run();
    return answer.whenComplete((_, _) -> stop.run());
  }

  private static Element entries(long revision, List<KeyValue> pairs) {
    Element.Builder all = Element.builder("entries").attribute("revision", revision);
    for (KeyValue pair : pairs) {
      all.child(
          Element.builder("entry")
              .attribute("key", text(pair.getKey()))
              .attribute("value", text(pair.getValue()))
              .attribute("created", pair.getCreateRevision())
              .attribute("changed", pair.getModRevision())
              .build());
    }
    return all.build();
  }

  private static Element written(ResponseHeader header, boolean done) {
    return Element.builder("written")
        .attribute("revision", header.getRevision())
        .attribute("done", Boolean.toString(done))
        .build();
  }

  private static Element lease(LeaseResponse lease) {
    return Element.builder("lease")
        .attribute("lease", lease.getID())
        .attribute("seconds", lease.getTTL())
        .build();
  }

  static IpcError refusal(StoreError error) {
    String code = StoreStatusReports.word(error);
    return error == StoreError.UNAVAILABLE
        ? new IpcError(
            code,
            "the store has no quorum, or its members have just changed",
            "try again; a write may have been done")
        : new IpcError(code, error.text(), "");
  }

  private static long number(Element body, String name) {
    return Long.parseLong(body.attribute(name, "0").strip());
  }

  static ByteString bytes(Element body, String name) {
    return ByteString.copyFrom(Base64.getMimeDecoder().decode(body.attribute(name, "")));
  }

  static String text(ByteString bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
