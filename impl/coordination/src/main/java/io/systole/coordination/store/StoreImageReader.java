package io.systole.coordination.store;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.HistoryStart;
import io.systole.coordination.wire.StoreWire.ImageHead;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.Revision;
import java.util.Optional;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/**
 * Rebuilds a store from the parts of a store image. The reader is immutable.
 *
 * @param open the events read so far of the current revision, newest first. A revision can continue
 *     in the next part
 */
public record StoreImageReader(Store partial, long parts, PStack<KeyEvent> open, boolean whole) {
  public static final StoreImageReader START =
      new StoreImageReader(Store.EMPTY, 0, ConsPStack.empty(), false);

  public boolean expects(ImagePart part) {
    return !whole && part.getNumber() == parts && part.hasHead() == (parts == 0);
  }

  /** Adds a part, which must satisfy {@link #expects}. */
  public StoreImageReader plus(ImagePart part) {
    Preconditions.checkArgument(expects(part), "part %s after %s parts", part.getNumber(), parts);
    Store store = part.hasHead() ? begin(part.getHead()) : partial;
    for (LeaseRecord lease : part.getLeasesList()) {
      store = store.with(lease);
    }
    for (KeyValue pair : part.getKeysList()) {
      store = store.with(pair);
    }
    PStack<KeyEvent> events = open;
    for (KeyEvent sent : part.getEventsList()) {
      if (!events.isEmpty() && revisionOf(events.getFirst()) != revisionOf(sent)) {
        store = close(store, events);
        events = ConsPStack.empty();
      }
      KeyValue old = store.keys().get(sent.getKv().getKey());
      KeyEvent event = old == null ? sent : sent.toBuilder().setPrevKv(old).build();
      if (event.getType() == KeyEvent.Type.PUT) {
        store = store.with(event.getKv());
      } else if (old != null) {
        store = store.without(old);
      }
      store = store.with(store.history().indexing(event, store.room().applications()));
      events = events.plus(event);
    }
    return part.getLast()
        ? new StoreImageReader(close(store, events), parts + 1, ConsPStack.empty(), true)
        : new StoreImageReader(store, parts + 1, events, false);
  }

  /** The complete store, once the last part has been added. */
  public Optional<Store> store() {
    return whole ? Optional.of(partial) : Optional.empty();
  }

  private static Store begin(ImageHead head) {
    OldestKeptRevisions starts = OldestKeptRevisions.at(head.getCompacted());
    for (HistoryStart start : head.getStartsList()) {
      starts = starts.from(start.getRevision(), start.getPrefix());
    }
    return new Store(
        head.getRevision(),
        head.getEpoch(),
        Store.EMPTY.keys(),
        Leases.NONE,
        RevisionHistory.NONE.with(starts),
        Quotas.EMPTY.with(new ApplicationPrefixes(head.getLimits())));
  }

  private static Store close(Store store, PStack<KeyEvent> events) {
    if (events.isEmpty()) {
      return store;
    }
    Revision revision =
        Revision.newBuilder()
            .setNumber(revisionOf(events.getFirst()))
            .addAllEvents(ImmutableList.copyOf(events).reverse())
            .build();
    return store.with(store.history().listing(revision));
  }

  private static long revisionOf(KeyEvent event) {
    return event.getKv().getModRevision();
  }
}
