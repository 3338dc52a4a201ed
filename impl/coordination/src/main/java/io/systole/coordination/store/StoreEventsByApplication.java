package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import java.util.Comparator;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The events of the store's history, grouped by application.
 *
 * @param bySize the values of {@code byApplication}, with the largest last
 * @param bytes the memory that all events need in addition to the current keys
 */
public record StoreEventsByApplication(
    TreePMap<ByteString, Share> byApplication, TreePSet<Share> bySize, long bytes) {
  /** The memory that an event needs besides its key and value, for objects and indexes. */
  private static final int OVERHEAD = 640;

  private static final Comparator<Share> BY_SIZE =
      Comparator.comparingLong(Share::bytes).thenComparing(Share::application, KeyRange.ORDER);

  static final StoreEventsByApplication NONE =
      new StoreEventsByApplication(TreePMap.empty(KeyRange.ORDER), TreePSet.empty(BY_SIZE), 0);

  /** The events of one application, the oldest first. */
  public record Share(ByteString application, TreePSet<KeyEvent> events, long bytes) {
    long oldest() {
      return events.first().getKv().getModRevision();
    }
  }

  public Share of(ByteString application) {
    Share share = byApplication.get(application);
    return share == null ? new Share(application, RevisionHistory.NO_EVENTS, 0) : share;
  }

  StoreEventsByApplication plus(ByteString application, KeyEvent event) {
    Share old = of(application);
    return replace(old, old.events.plus(event), size(event));
  }

  StoreEventsByApplication minus(ByteString application, KeyEvent event) {
    Share old = of(application);
    return replace(old, old.events.minus(event), -size(event));
  }

  private StoreEventsByApplication replace(Share old, TreePSet<KeyEvent> events, long more) {
    Share next = new Share(old.application, events, old.bytes + more);
    return events.isEmpty()
        ? new StoreEventsByApplication(
            byApplication.minus(old.application), bySize.minus(old), bytes + more)
        : new StoreEventsByApplication(
            byApplication.plus(old.application, next), bySize.minus(old).plus(next), bytes + more);
  }

  /**
   * The bytes that an event adds to memory: its key and the overwritten value. The new value is not
   * counted here, because the current keys or the key's next event already count it.
   */
  private static long size(KeyEvent event) {
    return (long) OVERHEAD + event.getKv().getKey().size() + event.getPrevKv().getValue().size();
  }
}
