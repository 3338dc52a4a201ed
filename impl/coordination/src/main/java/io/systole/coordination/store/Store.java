package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.Revision;
import io.systole.coordination.wire.StoreWire.StoreImage;
import io.systole.coordination.wire.StoreWire.StoreLimits;
import java.util.Optional;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The immutable contents of the store. A command creates a new store, which shares all unchanged
 * data.
 *
 * @param revision the count of commands that have changed keys, starting at 1
 * @param epoch the revision right after the last restore or consent, or 0. Not the DC's epoch
 */
@RecordBuilder
public record Store(
    long revision,
    long epoch,
    TreePMap<ByteString, KeyValue> keys,
    Leases leaseTable,
    RevisionHistory history,
    Quotas room)
    implements StoreBuilder.With {
  public static final Store EMPTY =
      new Store(
          1, 0, TreePMap.empty(KeyRange.ORDER), Leases.NONE, RevisionHistory.NONE, Quotas.EMPTY);

  /** A consent or a restore raises the store's revision by at least this much. */
  private static final long JUMP_REVISIONS = 1_000_000_000;

  /** Rebuilds a store from a store image that is held in one message. */
  public static Store of(StoreImage image) {
    if (image.getPartsCount() > 0) {
      StoreImageReader reader = StoreImageReader.START;
      for (ImagePart part : image.getPartsList()) {
        reader = reader.plus(part);
      }
      return reader.store().orElseThrow();
    }
    Store store = EMPTY;
    for (LeaseRecord lease : image.getLeasesList()) {
      store = store.with(lease);
    }
    for (KeyValue pair : image.getKeysList()) {
      store = store.with(pair);
    }
    RevisionHistory history =
        RevisionHistory.NONE.with(OldestKeptRevisions.at(image.getCompacted()));
    for (Revision one : image.getHistoryList()) {
      history = history.plus(one, ApplicationPrefixes.NONE);
    }
    return store.at(image.getRevision(), history);
  }

  /** Encodes the store as one message. For a large store, use {@link StoreImageCursor}. */
  public StoreImage image() {
    return StoreImage.newBuilder().addAllParts(StoreImageCursor.all(this)).build();
  }

  /**
   * Returns the store with a much higher revision, for use after a consent or a restore. Keys and
   * leases stay. The history is dropped, so every client has to list the keys again.
   *
   * <p>Unreachable copies may have raised their revisions too, and the new revision should exceed
   * theirs. So the new revision is at least the current time in microseconds since 1970. That
   * number grows faster than any store's revision, and still fits in a JavaScript number.
   *
   * @param known the greatest revision that another copy is known to have had, or 0
   * @param epochMillis the time of day. All replicas must use the same value
   */
  public Store jumped(long known, long epochMillis) {
    long next = Math.max(Math.max(revision, known) + JUMP_REVISIONS, epochMillis * 1000);
    return new Store(
        next,
        next,
        keys,
        leaseTable.unstamped(),
        RevisionHistory.NONE.with(OldestKeptRevisions.at(next)),
        room);
  }

  /** This store with its current keys and leases but no history, as a snapshot saves it. */
  public Store withoutHistory() {
    return at(revision, RevisionHistory.NONE.with(OldestKeptRevisions.at(revision)));
  }

  public TreePMap<Long, LeaseRecord> leases() {
    return leaseTable.byId();
  }

  /** A lease, if there is one that {@code user} may use. The empty user may use all. */
  public Optional<LeaseRecord> lease(long id, String user) {
    return Optional.ofNullable(leases().get(id))
        .filter(lease -> user.isEmpty() || lease.getUser().equals(user));
  }

  public TreePSet<ByteString> keysOf(long lease) {
    return leaseTable.keysOf(lease);
  }

  /** The bytes that all keys and leases count for against the store's size limit. */
  public long bytes() {
    return room.bytes();
  }

  /**
   * The oldest revision from which the keys in the range can still be read or watched. The result
   * depends on the range, because the history is compacted separately for each key prefix.
   */
  public long compacted(KeyRange range) {
    return history.starts().of(range, room.applications());
  }

  Store at(long next, RevisionHistory changes) {
    return withRevision(next).withHistory(changes);
  }

  Store with(RevisionHistory changes) {
    return at(revision, changes);
  }

  Store with(KeyValue pair) {
    KeyValue old = keys.get(pair.getKey());
    return new Store(
        revision,
        epoch,
        keys.plus(pair.getKey(), pair),
        (old == null ? leaseTable : leaseTable.detach(old)).attach(pair),
        history,
        room.plus(pair.getKey(), Quotas.size(pair) - (old == null ? 0 : Quotas.size(old))));
  }

  Store with(LeaseRecord lease) {
    Quotas next = leases().containsKey(lease.getId()) ? room : room.plusLeases(lease.getUser(), 1);
    return withLeaseTable(leaseTable.plus(lease)).withRoom(next);
  }

  Store with(StoreLimits limits) {
    ApplicationPrefixes next = new ApplicationPrefixes(limits);
    if (next.prefixes().equals(room.applications().prefixes())) {
      return withRoom(room.with(next));
    }
    return withHistory(history.regrouped(next)).withRoom(room.recounted(next, keys.values()));
  }

  Store without(KeyValue pair) {
    return new Store(
        revision,
        epoch,
        keys.minus(pair.getKey()),
        leaseTable.detach(pair),
        history,
        room.plus(pair.getKey(), -Quotas.size(pair)));
  }

  Store without(LeaseRecord lease) {
    return withLeaseTable(leaseTable.minus(lease)).withRoom(room.plusLeases(lease.getUser(), -1));
  }
}
