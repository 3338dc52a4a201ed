package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.store.StoreImageReader;
import io.systole.coordination.wire.ReplicaWire.Fetch;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.Supply;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Optional;

/** Fetches a newer copy of the store from another replica, one request at a time. */
final class CatchUpFetcher {
  /** A request without a reply is repeated after this time. */
  static final Duration PATIENCE = Duration.ofSeconds(2);

  private Optional<Asked> asked = Optional.empty();
  private Optional<Image> image = Optional.empty();
  private long numbers;

  private record Asked(NodeName source, Fetch fetch, Duration at) {}

  private record Image(NodeName source, Position position, StoreImageReader reader) {}

  void stop() {
    asked = Optional.empty();
    image = Optional.empty();
  }

  Optional<NodeName> imageSource() {
    return image.map(Image::source);
  }

  /** The next request to {@code source}; empty while an earlier request may still be answered. */
  Optional<Fetch> next(NodeName source, Position own, Duration now) {
    if (asked
        .filter(
            open -> open.source().equals(source) && now.minus(open.at()).compareTo(PATIENCE) < 0)
        .isPresent()) {
      return Optional.empty();
    }
    image = image.filter(begun -> begun.source().equals(source));
    Fetch.Builder fetch = Fetch.newBuilder().setPosition(own);
    image.ifPresent(begun -> fetch.setImage(begun.position()).setPart(begun.reader().parts()));
    // A retry has the number of the original request, so that a late reply is still accepted.
    boolean repeated = asked.filter(open -> open.source().equals(source)).isPresent();
    fetch.setNumber(repeated ? numbers : ++numbers);
    asked = Optional.of(new Asked(source, fetch.build(), now));
    return Optional.of(fetch.build());
  }

  /** Whether this reply answers the pending request, and starts at log position {@code own}. */
  boolean expects(NodeName sender, Supply supply, Position own) {
    return asked
        .filter(open ->
            open.source().equals(sender)
                && open.fetch().getNumber() == supply.getNumber()
                && LogPositionComparison.areLevel(supply.getFrom(), own))
        .isPresent();
  }

  /**
   * Processes a reply, and returns the event that updates this replica's copy of the store. Returns
   * empty if the reply has no data, or if more parts of a store image are missing.
   */
  Optional<StoreEvent> take(NodeName sender, Supply supply) {
    StoreImageReader reader =
        image
            .filter(begun -> begun.position().equals(supply.getImage()))
            .filter(begun -> begun.reader().expects(supply.getPart()))
            .map(Image::reader)
            .orElse(StoreImageReader.START);
    stop();
    if (supply.getRecordsCount() > 0) {
      return Optional.of(
          new StoreEvent.RecordsFetched(ImmutableList.copyOf(supply.getRecordsList())));
    }
    if (!supply.hasPart() || !reader.expects(supply.getPart())) {
      return Optional.empty();
    }
    StoreImageReader next = reader.plus(supply.getPart());
    if (next.store().isEmpty()) {
      image = Optional.of(new Image(sender, supply.getImage(), next));
    }
    return next.store()
        .map(store -> new StoreEvent.ImageFetched(new StoreCopy(supply.getImage(), store)));
  }
}
