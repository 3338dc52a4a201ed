package io.systole.coordination.store;

import com.google.common.collect.Streams;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.stream.Stream;

/** Reads a range of keys. */
public final class RangeQuery {
  private RangeQuery() {}

  /** Runs a range request on {@code store}. The caller adds the response's header. */
  public static RangeResponse.Builder run(Store store, RangeRequest request) throws StoreException {
    KeyRange range = new KeyRange(request.getKey(), request.getRangeEnd());
    Collection<KeyValue> all =
        request.getRevision() > 0
            ? KeysAtRevision.of(store, range, request.getRevision())
            : range.in(store.keys());
    RangeResponse.Builder answer = RangeResponse.newBuilder().setCount(all.size());
    if (request.getCountOnly()) {
      return answer;
    }
    Stream<KeyValue> found =
        Streams.stream(all.iterator())
            .filter(pair ->
                within(
                        pair.getModRevision(),
                        request.getMinModRevision(),
                        request.getMaxModRevision())
                    && within(
                        pair.getCreateRevision(),
                        request.getMinCreateRevision(),
                        request.getMaxCreateRevision()));
    if (request.getSortOrder() == RangeRequest.Order.DESCEND) {
      found = found.sorted(order(request.getSortTarget()).reversed());
    } else if (request.getSortTarget() != RangeRequest.Target.KEY) {
      found = found.sorted(order(request.getSortTarget()));
    }
    Iterator<KeyValue> rest = found.iterator();
    while (rest.hasNext()
        && (request.getLimit() <= 0 || answer.getKvsCount() < request.getLimit())) {
      KeyValue pair = rest.next();
      answer.addKvs(request.getKeysOnly() ? pair.toBuilder().clearValue().build() : pair);
    }
    return answer.setMore(rest.hasNext());
  }

  private static boolean within(long revision, long least, long most) {
    return revision >= least && (most == 0 || revision <= most);
  }

  private static Comparator<KeyValue> order(RangeRequest.Target target) {
    return switch (target) {
      case KEY, UNRECOGNIZED -> Comparator.comparing(KeyValue::getKey, KeyRange.ORDER);
      case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
      case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
      case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
      case VALUE -> Comparator.comparing(KeyValue::getValue, KeyRange.ORDER);
    };
  }
}
