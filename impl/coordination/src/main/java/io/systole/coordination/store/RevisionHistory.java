package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.Revision;
import java.util.Objects;
import java.util.function.Predicate;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The store's latest changes, which serve watches and reads at past revisions. Events before {@link
 * Store#compacted} are removed gradually, so some may still be here.
 *
 * @param byKey the events of each key, the oldest first
 * @param encodedBytes the encoded size of all kept revisions
 */
public record RevisionHistory(
    TreePMap<Long, Revision> kept,
    TreePMap<ByteString, TreePSet<KeyEvent>> byKey,
    StoreEventsByApplication shares,
    OldestKeptRevisions starts,
    long encodedBytes) {
  static final TreePSet<KeyEvent> NO_EVENTS = TreePSet.empty(RevisionHistory::compareAge);

  static final RevisionHistory NONE =
      new RevisionHistory(
          TreePMap.empty(),
          TreePMap.empty(KeyRange.ORDER),
          StoreEventsByApplication.NONE,
          OldestKeptRevisions.at(0),
          0);

  /** The oldest revision at which all keys can be read. Some keys may have a longer history. */
  public long compacted() {
    return starts.latest();
  }

  /** The bytes of memory that the history needs in addition to the current keys and values. */
  public long bytes() {
    return shares.bytes();
  }

  /** A search key that sorts after the events up to a revision, and before all later events. */
  static KeyEvent endOf(long revision) {
    return KeyEvent.newBuilder().setKv(KeyValue.newBuilder().setModRevision(revision + 1)).build();
  }

  TreePSet<KeyEvent> of(ByteString key) {
    return byKey.getOrDefault(key, NO_EVENTS);
  }

  RevisionHistory with(OldestKeptRevisions next) {
    return new RevisionHistory(kept, byKey, shares, next, encodedBytes);
  }

  RevisionHistory plus(Revision next, ApplicationPrefixes applications) {
    RevisionHistory more = this;
    for (KeyEvent event : next.getEventsList()) {
      more = more.indexing(event, applications);
    }
    return more.listing(next);
  }

  /** Indexes one event. Later, pass the whole {@code Revision} to {@link #listing} to store it. */
  RevisionHistory indexing(KeyEvent event, ApplicationPrefixes applications) {
    ByteString key = event.getKv().getKey();
    return new RevisionHistory(
        kept,
        byKey.plus(key, of(key).plus(event)),
        shares.plus(applications.of(key), event),
        starts,
        encodedBytes);
  }

  RevisionHistory listing(Revision next) {
    return new RevisionHistory(
        kept.plus(next.getNumber(), next),
        byKey,
        shares,
        starts,
        encodedBytes + next.getSerializedSize());
  }

  RevisionHistory minus(
      long number, Predicate<ByteString> chosen, ApplicationPrefixes applications) {
    Revision old = Objects.requireNonNull(kept.get(number));
    Revision.Builder rest = Revision.newBuilder().setNumber(number);
    TreePMap<ByteString, TreePSet<KeyEvent>> keys = byKey;
    StoreEventsByApplication less = shares;
    for (KeyEvent event : old.getEventsList()) {
      ByteString key = event.getKv().getKey();
      ByteString application = applications.of(key);
      if (chosen.test(application)) {
        TreePSet<KeyEvent> others = of(key).minus(event);
        keys = others.isEmpty() ? keys.minus(key) : keys.plus(key, others);
        less = less.minus(application, event);
      } else {
        rest.addEvents(event);
      }
    }
    RevisionHistory without =
        new RevisionHistory(
            kept.minus(number), keys, less, starts, encodedBytes - old.getSerializedSize());
    return rest.getEventsCount() == 0 ? without : without.listing(rest.build());
  }

  /**
   * Rebuilds the indexes after the applications' key prefixes have changed. Each application's
   * history can have a different length. All histories are cut here to the shortest one.
   */
  RevisionHistory regrouped(ApplicationPrefixes applications) {
    RevisionHistory all = NONE.with(OldestKeptRevisions.at(compacted()));
    for (Revision one : kept.tailMap(compacted()).values()) {
      all = all.plus(one, applications);
    }
    return all;
  }

  private static int compareAge(KeyEvent one, KeyEvent other) {
    int order = Long.compare(one.getKv().getModRevision(), other.getKv().getModRevision());
    return order != 0
        ? order
        : KeyRange.ORDER.compare(one.getKv().getKey(), other.getKv().getKey());
  }
}
