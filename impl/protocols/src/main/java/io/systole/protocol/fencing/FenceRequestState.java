package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.SortedCollections;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The fencing requests whose fencing round has not begun on this node.
 *
 * @param configured whether the controller has sent the devices and levels
 * @param waiting the requests by their number (the handle), which grows with each request
 */
public record FenceRequestState(boolean configured, ImmutableSortedMap<Long, Waiting> waiting) {

  /** A fencer that has just started. */
  public static final FenceRequestState INITIAL =
      new FenceRequestState(false, ImmutableSortedMap.of());

  /** The reason for which a request waits. */
  public enum Stage {
    /** The controller has not sent the fencing levels yet. */
    HELD,
    /** The client has asked for a delay. */
    DELAYED,
    /** The request was passed to a peer, which leads the fencing. */
    RELAYED
  }

  public record Waiting(FenceRequest request, Duration delay, Stage stage) {}

  Optional<Waiting> request(long handle) {
    return Optional.ofNullable(waiting.get(handle));
  }

  Set<Long> held() {
    return Maps.filterValues(waiting, one -> one.stage() == Stage.HELD).keySet();
  }

  FenceRequestState with(Waiting one) {
    return new FenceRequestState(
        configured, SortedCollections.with(waiting, one.request().handle(), one));
  }

  FenceRequestState without(long handle) {
    return new FenceRequestState(configured, SortedCollections.without(waiting, handle));
  }
}
