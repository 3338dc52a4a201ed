package io.systole.coordination.store;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import java.util.ArrayList;
import java.util.List;

/** Refuses a transaction that is invalid, too large, or uses keys outside its user's prefix. */
public final class TransactionCheck {
  public static final int MAX_BYTES = 1536 << 10;

  /** The most comparisons, or operations, that one list of a transaction may contain. */
  private static final int MAX_OPERATIONS = 128;

  /** The limit for the comparisons and operations of all nested lists together. */
  private static final int MAX_NESTED_OPERATIONS = 1024;

  /** The nesting limit of transactions. It ensures that every replica can parse the log entry. */
  private static final int MAX_DEPTH = 16;

  private final ByteString prefix;
  private int operations;

  private record Write(KeyRange keys, boolean put) {
    boolean conflicts(Write other) {
      return (put && other.keys.contains(keys.from()))
          || (other.put && keys.contains(other.keys.from()));
    }
  }

  private TransactionCheck(ByteString prefix) {
    this.prefix = prefix;
  }

  public static void check(TxnRequest request, ByteString prefix) throws StoreException {
    StoreError.TOO_LARGE.when(request.getSerializedSize() > MAX_BYTES);
    List<Write> _ = new TransactionCheck(prefix).transaction(request, 0);
  }

  private List<Write> transaction(TxnRequest request, int depth) throws StoreException {
    StoreError.TOO_MANY_OPERATIONS.when(depth > MAX_DEPTH);
    count(request.getCompareCount());
    for (Compare compare : request.getCompareList()) {
      StoreError.MALFORMED.when(
          compare.getTarget() == Compare.Target.UNRECOGNIZED
              || compare.getResult() == Compare.Result.UNRECOGNIZED);
      KeyRange _ = allowed(compare.getKey(), compare.getRangeEnd());
    }
    List<Write> either = branch(request.getSuccessList(), depth);
    either.addAll(branch(request.getFailureList(), depth));
    return either;
  }

  private List<Write> branch(List<RequestOp> branch, int depth) throws StoreException {
    count(branch.size());
    List<Write> before = new ArrayList<>();
    for (RequestOp operation : branch) {
      List<Write> writes = writes(operation, depth);
      StoreError.DUPLICATE_KEY.when(
          writes.stream().anyMatch(write -> before.stream().anyMatch(write::conflicts)));
      before.addAll(writes);
    }
    return before;
  }

  private List<Write> writes(RequestOp operation, int depth) throws StoreException {
    return switch (operation.getKindCase()) {
      case REQUEST_RANGE -> {
        KeyRange _ =
            allowed(
                operation.getRequestRange().getKey(), operation.getRequestRange().getRangeEnd());
        yield ImmutableList.of();
      }
      case REQUEST_PUT -> {
        PutRequest put = operation.getRequestPut();
        KeyRange key = allowed(put.getKey(), ByteString.EMPTY);
        StoreError.VALUE_GIVEN.when(put.getIgnoreValue() && !put.getValue().isEmpty());
        StoreError.LEASE_GIVEN.when(put.getIgnoreLease() && put.getLease() != 0);
        yield ImmutableList.of(new Write(key, true));
      }
      case REQUEST_DELETE_RANGE -> {
        DeleteRequest delete = operation.getRequestDeleteRange();
        yield ImmutableList.of(new Write(allowed(delete.getKey(), delete.getRangeEnd()), false));
      }
      case REQUEST_TXN -> transaction(operation.getRequestTxn(), depth + 1);
      case KIND_NOT_SET -> throw new StoreException(StoreError.KEY_NOT_FOUND);
    };
  }

  private void count(int more) throws StoreException {
    operations += more;
    StoreError.TOO_MANY_OPERATIONS.when(
        more > MAX_OPERATIONS || operations > MAX_NESTED_OPERATIONS);
  }

  private KeyRange allowed(ByteString key, ByteString end) throws StoreException {
    KeyRange range = new KeyRange(key, end);
    StoreError.NO_KEY.when(key.isEmpty());
    StoreError.DENIED.when(!range.isBelow(prefix));
    return range;
  }
}
