package io.systole.coordination.store;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/**
 * The keys of a range as they were at a past revision. Each change of a key records the value that
 * it overwrote. So the key's first change after that revision has the wanted value. A key that has
 * not changed since has its current value. Old revisions thus cost no more than recent ones.
 */
final class KeysAtRevision extends AbstractCollection<KeyValue> {
  private final Store store;
  private final KeyRange range;
  private final KeyEvent moment;

  private KeysAtRevision(Store store, KeyRange range, long revision) {
    this.store = store;
    this.range = range;
    this.moment = RevisionHistory.endOf(revision);
  }

  static Collection<KeyValue> of(Store store, KeyRange range, long revision) throws StoreException {
    StoreError.FUTURE.when(revision > store.revision());
    StoreError.COMPACTED.when(revision < store.compacted(range));
    return revision == store.revision()
        ? range.in(store.keys())
        : new KeysAtRevision(store, range, revision);
  }

  @Override
  public Iterator<KeyValue> iterator() {
    PeekingIterator<ByteString> keys =
        Iterators.peekingIterator(
            Iterators.mergeSorted(
                ImmutableList.of(
                    range.part(store.keys()).keySet().iterator(),
                    range.part(store.history().byKey()).keySet().iterator()),
                KeyRange.ORDER));
    return new AbstractIterator<>() {
      @Override
      protected @Nullable KeyValue computeNext() {
        while (keys.hasNext()) {
          ByteString key = keys.next();
          if (keys.hasNext() && keys.peek().equals(key)) {
            keys.next();
          }
          Optional<KeyValue> then = valueOf(key);
          if (then.isPresent()) {
            return then.get();
          }
        }
        return endOfData();
      }
    };
  }

  /**
   * Counts the keys at the past revision, by correcting the current count for later changes. It
   * walks the later events or the changed keys, whichever are fewer.
   */
  @Override
  public int size() {
    int count = range.part(store.keys()).size();
    Set<ByteString> changed = range.part(store.history().byKey()).keySet();
    Optional<TreePSet<KeyEvent>> later =
        store
            .room()
            .applications()
            .owning(range)
            .map(application -> store.history().shares().of(application).events().tailSet(moment))
            .filter(events -> events.size() < changed.size());
    if (later.isPresent()) {
      for (KeyEvent event : later.get()) {
        if (range.contains(event.getKv().getKey())) {
          count += (event.hasPrevKv() ? 1 : 0) - (event.getType() == KeyEvent.Type.PUT ? 1 : 0);
        }
      }
    } else {
      for (ByteString key : changed) {
        count += (valueOf(key).isPresent() ? 1 : 0) - (store.keys().containsKey(key) ? 1 : 0);
      }
    }
    return count;
  }

  private Optional<KeyValue> valueOf(ByteString key) {
    KeyEvent next = store.history().of(key).ceiling(moment);
    return next == null
        ? Optional.ofNullable(store.keys().get(key))
        : Optional.of(next).filter(KeyEvent::hasPrevKv).map(KeyEvent::getPrevKv);
  }
}
