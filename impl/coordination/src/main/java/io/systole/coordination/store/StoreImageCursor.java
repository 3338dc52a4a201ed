package io.systole.coordination.store;

import com.google.common.collect.AbstractIterator;
import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.HistoryStart;
import io.systole.coordination.wire.StoreWire.ImageHead;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.coordination.wire.StoreWire.Revision;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * A cursor that encodes a store image part by part. The store is immutable, so clients can go on
 * writing meanwhile. {@link StoreImageReader} rebuilds the store from the parts.
 */
public record StoreImageCursor(ImagePart part, Rest rest) {
  /** The target size of one part of a store image. A part can be up to 3 MiB larger. */
  public static final int PART_BYTES = 1 << 20;

  /** The overhead in bytes that each key, lease or event counts toward {@code PART_BYTES}. */
  private static final int ITEM_BYTES = 32;

  /**
   * The leases, keys and events that still have to be encoded.
   *
   * @param sentEvents how many events of the first of {@code revisions} are encoded already
   */
  public record Rest(
      RevisionHistory history,
      TreePMap<Long, LeaseRecord> leases,
      TreePMap<ByteString, KeyValue> keys,
      TreePMap<Long, Revision> revisions,
      int sentEvents) {}

  public static StoreImageCursor first(Store store) {
    OldestKeptRevisions starts = store.history().starts();
    ImageHead.Builder head =
        ImageHead.newBuilder()
            .setRevision(store.revision())
            .setEpoch(store.epoch())
            .setCompacted(starts.common())
            .setLimits(store.room().applications().limits())
            .setKeys(store.keys().size())
            .setBytes(store.bytes());
    starts
        .later()
        .forEach((prefix, revision) ->
            head.addStarts(HistoryStart.newBuilder().setPrefix(prefix).setRevision(revision)));
    return new Filling(ImagePart.newBuilder().setHead(head))
        .from(new Rest(store.history(), store.leases(), store.keys(), store.history().kept(), 0));
  }

  /** All parts of the store image, each created on demand. */
  public static Iterable<ImagePart> all(Store store) {
    return () ->
        new AbstractIterator<ImagePart>() {
          private Optional<StoreImageCursor> last = Optional.empty();

          @Override
          protected @Nullable ImagePart computeNext() {
            last = last.isEmpty() ? Optional.of(first(store)) : last.get().next();
            return last.isPresent() ? last.get().part : endOfData();
          }
        };
  }

  public Optional<StoreImageCursor> next() {
    return part.getLast()
        ? Optional.empty()
        : Optional.of(
            new Filling(ImagePart.newBuilder().setNumber(part.getNumber() + 1)).from(rest));
  }

  private static final class Filling {
    private final ImagePart.Builder part;
    private long free = PART_BYTES;

    Filling(ImagePart.Builder part) {
      this.part = part;
    }

    StoreImageCursor from(Rest rest) {
      TreePMap<Long, LeaseRecord> leases = leases(rest.leases);
      TreePMap<ByteString, KeyValue> keys = keys(rest.keys, rest.history);
      int sent = rest.sentEvents;
      for (Revision revision : rest.revisions.values()) {
        for (; sent < revision.getEventsCount() && free > 0; sent++) {
          event(revision.getEvents(sent), rest.history);
        }
        if (sent < revision.getEventsCount()) {
          TreePMap<Long, Revision> later = rest.revisions.tailMap(revision.getNumber());
          return new StoreImageCursor(
              part.build(), new Rest(rest.history, leases, keys, later, sent));
        }
        sent = 0;
      }
      return new StoreImageCursor(
          part.setLast(leases.isEmpty() && keys.isEmpty()).build(),
          new Rest(rest.history, leases, keys, TreePMap.empty(), 0));
    }

    private TreePMap<Long, LeaseRecord> leases(TreePMap<Long, LeaseRecord> leases) {
      for (LeaseRecord lease : leases.values()) {
        if (free <= 0) {
          return leases.tailMap(lease.getId());
        }
        part.addLeases(lease);
        free -= ITEM_BYTES + lease.getSerializedSize();
      }
      return TreePMap.empty();
    }

    private TreePMap<ByteString, KeyValue> keys(
        TreePMap<ByteString, KeyValue> keys, RevisionHistory history) {
      for (KeyValue pair : keys.values()) {
        if (free <= 0) {
          return keys.tailMap(pair.getKey());
        }
        free -= ITEM_BYTES;
        if (!history.byKey().containsKey(pair.getKey())) {
          part.addKeys(pair);
          free -= pair.getSerializedSize();
        }
      }
      return TreePMap.empty(KeyRange.ORDER);
    }

    private void event(KeyEvent event, RevisionHistory history) {
      boolean oldest = history.of(event.getKv().getKey()).lower(event) == null;
      KeyEvent sent = oldest ? event : event.toBuilder().clearPrevKv().build();
      part.addEvents(sent);
      free -= ITEM_BYTES + sent.getSerializedSize();
    }
  }
}
