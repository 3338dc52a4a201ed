package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import java.util.Comparator;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The leases of a store.
 *
 * @param byStamp the leases, sorted by the log index of their last grant or renewal
 * @param attached the keys of each lease that has any
 */
public record Leases(
    TreePMap<Long, LeaseRecord> byId,
    TreePSet<LeaseRecord> byStamp,
    TreePMap<Long, TreePSet<ByteString>> attached) {
  private static final Comparator<LeaseRecord> BY_STAMP =
      Comparator.comparingLong(LeaseRecord::getStamp).thenComparingLong(LeaseRecord::getId);

  static final Leases NONE =
      new Leases(TreePMap.empty(), TreePSet.empty(BY_STAMP), TreePMap.empty());

  /** The leases that were granted or renewed by a log entry after {@code index}. */
  public TreePSet<LeaseRecord> stampedAfter(long index) {
    return byStamp.tailSet(
        LeaseRecord.newBuilder().setStamp(index).setId(Long.MAX_VALUE).build(), false);
  }

  TreePSet<ByteString> keysOf(long lease) {
    return attached.getOrDefault(lease, TreePSet.empty(KeyRange.ORDER));
  }

  Leases plus(LeaseRecord lease) {
    LeaseRecord old = byId.get(lease.getId());
    return new Leases(
        byId.plus(lease.getId(), lease),
        (old == null ? byStamp : byStamp.minus(old)).plus(lease),
        attached);
  }

  Leases minus(LeaseRecord lease) {
    return new Leases(byId.minus(lease.getId()), byStamp.minus(lease), attached);
  }

  Leases attach(KeyValue pair) {
    return pair.getLease() == 0
        ? this
        : holding(pair.getLease(), keysOf(pair.getLease()).plus(pair.getKey()));
  }

  Leases detach(KeyValue pair) {
    return pair.getLease() == 0
        ? this
        : holding(pair.getLease(), keysOf(pair.getLease()).minus(pair.getKey()));
  }

  /**
   * Erases each lease's stamp, the log index of its last grant or renewal. Old log indexes mean
   * nothing after a consent or restore.
   */
  Leases unstamped() {
    Leases all = this;
    for (LeaseRecord lease : byId.values()) {
      all = all.plus(lease.toBuilder().clearStamp().build());
    }
    return all;
  }

  private Leases holding(long lease, TreePSet<ByteString> keys) {
    return new Leases(
        byId, byStamp, keys.isEmpty() ? attached.minus(lease) : attached.plus(lease, keys));
  }
}
