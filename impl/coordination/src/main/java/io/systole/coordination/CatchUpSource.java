package io.systole.coordination;

import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.store.StoreImageCursor;
import io.systole.coordination.wire.ReplicaWire.Fetch;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.Supply;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends other replicas the records that they have missed. If those records are no longer in memory,
 * or the copies have diverged, it sends an image of the whole store, one part per request.
 */
final class CatchUpSource {
  /** Recent records may use this much memory, or a quarter of the store's size if that is more. */
  static final long MIN_TAIL_BYTES = 32 << 20;

  /** The transfer of a store image is abandoned if no part is requested for this long. */
  static final Duration IMAGE_LIMIT = Duration.ofSeconds(30);

  private static final int MAX_SUPPLY_BYTES = 2 << 20;

  private static final int OVERHEAD_BYTES = 256;

  /** The recent journal records. The key is the log position just before the record. */
  private final NavigableMap<Position, JournalRecord> tail =
      new TreeMap<>(LogPositionComparison.ORDER);

  private final Map<NodeName, Transfer> transfers = new HashMap<>();
  private Position end = Position.getDefaultInstance();
  private long tailBytes;

  private record Transfer(Position position, StoreImageCursor parts, Duration asked) {}

  /** Forgets all records and transfers, after this node's copy of the store was replaced. */
  void restart(Position position) {
    tail.clear();
    transfers.clear();
    tailBytes = 0;
    end = position;
  }

  void add(StoreEffect.Save save) {
    Position next = save.copy().position();
    if (save.isWhole()) {
      restart(next);
    } else if (!LogPositionComparison.areLevel(end, next)) {
      tail.put(end, save.record());
      tailBytes += size(save.record());
      end = next;
      while (tailBytes > Math.max(MIN_TAIL_BYTES, save.copy().store().bytes() / 4)) {
        tailBytes -= size(tail.pollFirstEntry().getValue());
      }
    }
  }

  void tick(Duration now) {
    transfers.values().removeIf(open -> now.minus(open.asked()).compareTo(IMAGE_LIMIT) > 0);
  }

  Supply supply(NodeName to, Fetch fetch, StoreCopy copy, Duration now) {
    Supply.Builder supply =
        Supply.newBuilder().setNumber(fetch.getNumber()).setFrom(fetch.getPosition());
    Optional<Transfer> open = Optional.ofNullable(transfers.remove(to));
    if (!LogPositionComparison.isNewer(copy.position(), fetch.getPosition())) {
      return supply.setComplete(true).build();
    }
    if (tail.containsKey(fetch.getPosition())) {
      return records(supply, fetch.getPosition());
    }
    Transfer next =
        open.filter(begun -> fetch.hasImage() && begun.position().equals(fetch.getImage()))
            .flatMap(begun ->
                part(begun.parts(), fetch.getPart())
                    .map(parts -> new Transfer(begun.position(), parts, now)))
            .orElseGet(
                () -> new Transfer(copy.position(), StoreImageCursor.first(copy.store()), now));
    transfers.put(to, next);
    return supply.setImage(next.position()).setPart(next.parts().part()).build();
  }

  private Supply records(Supply.Builder supply, Position from) {
    long bytes = 0;
    for (JournalRecord record : tail.tailMap(from, true).values()) {
      if (bytes >= MAX_SUPPLY_BYTES) {
        return supply.build();
      }
      supply.addRecords(record);
      bytes += size(record);
    }
    return supply.setComplete(true).build();
  }

  /** Finds part {@code number} of a store image. Only the last or next part is available. */
  private static Optional<StoreImageCursor> part(StoreImageCursor last, long number) {
    return last.part().getNumber() == number
        ? Optional.of(last)
        : last.next().filter(next -> next.part().getNumber() == number);
  }

  private static long size(JournalRecord record) {
    return record.getSerializedSize()
        + OVERHEAD_BYTES * (1L + record.getEntry().getCommandsCount());
  }
}
