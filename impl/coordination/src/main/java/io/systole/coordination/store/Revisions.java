package io.systole.coordination.store;

import io.systole.coordination.wire.StoreWire.Revision;
import org.pcollections.TreePMap;

/**
 * The latest changes, for watches and for reads of the past.
 *
 * @param compacted the oldest revision that can be read
 */
public record Revisions(TreePMap<Long, Revision> kept, long compacted, long bytes) {
  static final Revisions NONE = new Revisions(TreePMap.empty(), 0, 0);

  private static final int MAX_COUNT = 10_000;
  private static final long MAX_BYTES = 4 << 20;

  Revisions plus(Revision next) {
    Revisions more =
        new Revisions(
            kept.plus(next.getNumber(), next), compacted, bytes + next.getSerializedSize());
    while (more.kept.size() > MAX_COUNT || (more.bytes > MAX_BYTES && more.kept.size() > 1)) {
      more = more.from(more.kept.firstKey() + 1);
    }
    return more;
  }

  Revisions from(long oldest) {
    long freed =
        kept.headMap(oldest).values().stream().mapToLong(Revision::getSerializedSize).sum();
    return new Revisions(kept.tailMap(oldest), oldest, bytes - freed);
  }
}
