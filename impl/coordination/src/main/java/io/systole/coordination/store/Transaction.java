package io.systole.coordination.store;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.DeleteResponse;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.PutResponse;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.ResponseOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import io.systole.coordination.wire.StoreWire.Revision;
import java.util.Collection;

/**
 * Runs a transaction. All its changes form one revision, and its comparisons see the store as it
 * was before the transaction.
 */
final class Transaction {
  private static final long MAX_READ_BYTES = 64 << 20;

  private final Store before;
  private final String user;
  private final Revision.Builder changes;
  private Store store;
  private long readBytes;

  Transaction(Store before, String user) {
    this.before = before;
    this.user = user;
    this.store = before;
    this.changes = Revision.newBuilder().setNumber(before.revision() + 1);
  }

  Store end() {
    if (changes.getEventsCount() == 0) {
      return store;
    }
    RevisionHistory history = store.history().plus(changes.build(), store.room().applications());
    return HistoryRetention.trim(store.at(changes.getNumber(), history));
  }

  /**
   * Whether every application whose keys have grown in this transaction is within its quota.
   *
   * @param socket whether the client uses the local socket, which has more generous limits
   */
  boolean fits(boolean socket) {
    Quotas room = store.room();
    return !room.applications().areConfigured()
        || changes.getEventsList().stream()
            .map(event -> room.applications().of(event.getKv().getKey()))
            .allMatch(application ->
                room.usedBy(application) <= before.room().usedBy(application)
                    || room.admits(application, socket));
  }

  TxnResponse run(TxnRequest request) throws StoreException {
    boolean holds = request.getCompareList().stream().allMatch(this::holds);
    TxnResponse.Builder answer =
        TxnResponse.newBuilder().setHeader(ResponseHeader.getDefaultInstance()).setSucceeded(holds);
    for (RequestOp operation : holds ? request.getSuccessList() : request.getFailureList()) {
      ResponseOp.Builder one = ResponseOp.newBuilder();
      answer.addResponses(
          switch (operation.getKindCase()) {
            case REQUEST_RANGE -> one.setResponseRange(range(operation.getRequestRange()));
            case REQUEST_PUT -> one.setResponsePut(put(operation.getRequestPut()));
            case REQUEST_DELETE_RANGE ->
                one.setResponseDeleteRange(delete(operation.getRequestDeleteRange()));
            case REQUEST_TXN -> one.setResponseTxn(run(operation.getRequestTxn()));
            case KIND_NOT_SET -> throw new StoreException(StoreError.MALFORMED);
          });
    }
    return answer.build();
  }

  void remove(KeyValue pair) {
    store = store.without(pair);
    changes.addEvents(
        KeyEvent.newBuilder()
            .setType(KeyEvent.Type.DELETE)
            .setKv(KeyValue.newBuilder().setKey(pair.getKey()).setModRevision(changes.getNumber()))
            .setPrevKv(pair));
  }

  private RangeResponse range(RangeRequest request) throws StoreException {
    RangeResponse answer =
        RangeQuery.run(request.getRevision() > 0 ? before : store, request)
            .setHeader(header())
            .build();
    readBytes += answer.getSerializedSize();
    StoreError.TOO_LARGE.when(readBytes > MAX_READ_BYTES);
    return answer;
  }

  private PutResponse put(PutRequest request) throws StoreException {
    KeyValue old = store.keys().getOrDefault(request.getKey(), KeyValue.getDefaultInstance());
    boolean exists = old.getVersion() > 0;

    StoreError.NO_LEASE.when(
        request.getLease() != 0 && store.lease(request.getLease(), user).isEmpty());
    StoreError.KEY_NOT_FOUND.when(
        !exists && (request.getIgnoreValue() || request.getIgnoreLease()));
    KeyValue pair =
        KeyValue.newBuilder()
            .setKey(request.getKey())
            .setCreateRevision(exists ? old.getCreateRevision() : changes.getNumber())
            .setModRevision(changes.getNumber())
            .setVersion(old.getVersion() + 1)
            .setValue(request.getIgnoreValue() ? old.getValue() : request.getValue())
            .setLease(request.getIgnoreLease() ? old.getLease() : request.getLease())
            .build();
    store = store.with(pair);
    KeyEvent.Builder event = KeyEvent.newBuilder().setKv(pair);
    changes.addEvents(exists ? event.setPrevKv(old) : event);
    PutResponse.Builder answer = PutResponse.newBuilder().setHeader(header());
    return (exists && request.getPrevKv() ? answer.setPrevKv(old) : answer).build();
  }

  private DeleteResponse delete(DeleteRequest request) {
    Collection<KeyValue> gone =
        new KeyRange(request.getKey(), request.getRangeEnd()).in(store.keys());
    gone.forEach(this::remove);
    return DeleteResponse.newBuilder()
        .setHeader(header())
        .setDeleted(gone.size())
        .addAllPrevKvs(request.getPrevKv() ? gone : ImmutableList.of())
        .build();
  }

  private ResponseHeader header() {
    return ResponseHeader.newBuilder()
        .setRevision(changes.getEventsCount() == 0 ? before.revision() : changes.getNumber())
        .build();
  }

  /** Evaluates a comparison. A missing key fails a value comparison, and has 0 in other fields. */
  private boolean holds(Compare compare) {
    Collection<KeyValue> found =
        new KeyRange(compare.getKey(), compare.getRangeEnd()).in(before.keys());
    return found.isEmpty()
        ? compare.getTarget() != Compare.Target.VALUE
            && holds(compare, KeyValue.getDefaultInstance())
        : found.stream().allMatch(pair -> holds(compare, pair));
  }

  private static boolean holds(Compare compare, KeyValue pair) {
    int order =
        switch (compare.getTarget()) {
          case VERSION, UNRECOGNIZED -> Long.compare(pair.getVersion(), compare.getVersion());
          case CREATE -> Long.compare(pair.getCreateRevision(), compare.getCreateRevision());
          case MOD -> Long.compare(pair.getModRevision(), compare.getModRevision());
          case VALUE -> KeyRange.ORDER.compare(pair.getValue(), compare.getValue());
          case LEASE -> Long.compare(pair.getLease(), compare.getLease());
        };
    return switch (compare.getResult()) {
      case EQUAL, UNRECOGNIZED -> order == 0;
      case NOT_EQUAL -> order != 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
    };
  }
}
