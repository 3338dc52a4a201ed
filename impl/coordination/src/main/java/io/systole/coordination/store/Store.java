package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.Revision;
import io.systole.coordination.wire.StoreWire.StoreImage;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All that applications have stored. A value: a command gives a new one, which shares what it has
 * not changed.
 *
 * @param revision counts the commands that have changed keys, from 1
 * @param attached the keys of each lease that has any
 * @param bytes what keys and leases count for the limit
 */
public record Store(
    long revision,
    TreePMap<ByteString, KeyValue> keys,
    TreePMap<Long, LeaseRecord> leases,
    TreePMap<Long, TreePSet<ByteString>> attached,
    Revisions history,
    long bytes) {
  public static final Store EMPTY =
      new Store(
          1, TreePMap.empty(KeyRange.ORDER), TreePMap.empty(), TreePMap.empty(), Revisions.NONE, 0);

  /** The bytes added to the size of each key and lease. */
  private static final int OVERHEAD = 128;

  public static Store of(StoreImage image) {
    Store store = EMPTY;
    for (LeaseRecord lease : image.getLeasesList()) {
      store = store.with(lease);
    }
    for (KeyValue pair : image.getKeysList()) {
      store = store.with(pair);
    }
    Revisions history = Revisions.NONE.from(image.getCompacted());
    for (Revision one : image.getHistoryList()) {
      history = history.plus(one);
    }
    return store.at(image.getRevision(), history);
  }

  public StoreImage image() {
    return StoreImage.newBuilder()
        .setRevision(revision)
        .setCompacted(history.compacted())
        .addAllKeys(keys.values())
        .addAllLeases(leases.values())
        .addAllHistory(history.kept().values())
        .build();
  }

  /** A lease, if there is one that {@code user} may use. The empty user may use all. */
  public Optional<LeaseRecord> lease(long id, String user) {
    return Optional.ofNullable(leases.get(id))
        .filter(lease -> user.isEmpty() || lease.getUser().equals(user));
  }

  public TreePSet<ByteString> keysOf(long lease) {
    return attached.getOrDefault(lease, TreePSet.empty(KeyRange.ORDER));
  }

  /** The keys as they were. */
  TreePMap<ByteString, KeyValue> keysAt(long past) throws StoreException {
    StoreError.FUTURE.when(past > revision);
    StoreError.COMPACTED.when(past < history.compacted());
    TreePMap<ByteString, KeyValue> then = keys;
    for (Revision later : history.kept().tailMap(past, false).descendingMap().values()) {
      for (KeyEvent event : later.getEventsList()) {
        ByteString key = event.getKv().getKey();
        then = event.hasPrevKv() ? then.plus(key, event.getPrevKv()) : then.minus(key);
      }
    }
    return then;
  }

  Store at(long next, Revisions changes) {
    return new Store(next, keys, leases, attached, changes, bytes);
  }

  /** With a key that it does not have. */
  Store with(KeyValue pair) {
    return new Store(
        revision,
        keys.plus(pair.getKey(), pair),
        leases,
        attach(pair.getLease(), keysOf(pair.getLease()).plus(pair.getKey())),
        history,
        bytes + size(pair));
  }

  Store with(LeaseRecord lease) {
    return new Store(
        revision,
        keys,
        leases.plus(lease.getId(), lease),
        attached,
        history,
        leases.containsKey(lease.getId()) ? bytes : bytes + OVERHEAD);
  }

  Store without(KeyValue pair) {
    return new Store(
        revision,
        keys.minus(pair.getKey()),
        leases,
        attach(pair.getLease(), keysOf(pair.getLease()).minus(pair.getKey())),
        history,
        bytes - size(pair));
  }

  Store without(LeaseRecord lease) {
    return new Store(
        revision, keys, leases.minus(lease.getId()), attached, history, bytes - OVERHEAD);
  }

  private TreePMap<Long, TreePSet<ByteString>> attach(long lease, TreePSet<ByteString> held) {
    return lease == 0 || held.isEmpty() ? attached.minus(lease) : attached.plus(lease, held);
  }

  private static long size(KeyValue pair) {
    return (long) OVERHEAD + pair.getKey().size() + pair.getValue().size();
  }
}
