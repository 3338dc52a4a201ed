package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Tracks the successful fencings whose target is still known to be fenced. This fencer must have
 * seen the fencing begin, and the target's fencer must not have joined since. Times come from this
 * node's monotonic clock, never from the history. Specified in {@code spec/witness}.
 *
 * @param watched the nodes that are being fenced. Overlapping fencings of one node share an entry,
 *     because one agent run can complete them all.
 * @param valid the last successful fencing of each target
 */
public record WitnessedFencings(
    ImmutableSortedMap<NodeName, Watch> watched, ImmutableSortedMap<NodeName, Success> valid) {

  /** The state of a fencer that has just started. */
  public static final WitnessedFencings NONE =
      new WitnessedFencings(ImmutableSortedMap.of(), ImmutableSortedMap.of());

  /**
   * This fencer's observations of a node that is the target of a fencing.
   *
   * @param began when the first fencing of the node was seen, by a monotonic clock
   * @param returned whether the node has since reentered the view, with its fencer still missing
   */
  public record Watch(Duration began, boolean returned) {}

  /**
   * A successful fencing that is still valid.
   *
   * @param ended the end time, by the same clock as {@link Watch#began}
   */
  public record Success(FencingRecord record, Watch watch, Duration ended) {}

  /** An event, with the fencer's states before and after it. The time is from a monotonic clock. */
  public record Change(FencingState before, FencingEvent event, FencingState after, Duration now) {}

  public WitnessedFencings after(Change change) {
    WitnessedFencings joined = joined(entered(change, View::members), entered(change, View::nodes));
    return change.before().history().equals(change.after().history())
        ? joined
        : joined.recorded(change);
  }

  private WitnessedFencings joined(Set<NodeName> fencers, Set<NodeName> engines) {
    if (fencers.isEmpty() && engines.isEmpty()) {
      return this;
    }
    Map<NodeName, Watch> watches = new TreeMap<>(watched);
    Map<NodeName, Success> successes = new TreeMap<>(valid);
    for (NodeName node : engines) {
      watches.computeIfPresent(node, (_, watch) -> new Watch(watch.began(), true));
      successes.computeIfPresent(
          node,
          (_, one) -> new Success(one.record(), new Watch(one.watch().began(), true), one.ended()));
    }
    watches.keySet().removeAll(fencers);
    successes.keySet().removeAll(fencers);
    return of(watches, successes);
  }

  private WitnessedFencings recorded(Change change) {
    FencingHistory before = change.before().history();
    FencingHistory after = change.after().history();
    Optional<FencingMessage> message =
        change.event() instanceof FencingEvent.MessageDelivered delivered
            ? Optional.of(delivered.message())
            : Optional.empty();
    boolean hearsay = message.filter(FencingMessage.History.class::isInstance).isPresent();
    boolean byHand =
        message.filter(one -> one instanceof FencingMessage.Result r && r.byHand()).isPresent();
    Watch now = new Watch(change.now(), false);
    Map<NodeName, Watch> watches = new TreeMap<>(watched);
    Map<NodeName, Success> successes = new TreeMap<>(valid);
    for (FencingRecord record : after.records().values()) {
      NodeName target = record.aim().target();
      Optional<FencingRecord> earlier = before.record(record.id());
      if (earlier.isEmpty() && record.isPending() && !hearsay && !isPending(before, target)) {
        watches.put(target, now);
      } else if (record.hasSucceeded() && earlier.filter(FencingRecord::hasSucceeded).isEmpty()) {
        Watch watch = byHand ? now : earlier.isPresent() ? watched.get(target) : null;
        if (watch != null) {
          successes.put(target, new Success(record, watch, change.now()));
        }
      }
    }
    watches.keySet().removeIf(target -> !isPending(after, target));
    // Clients can name any target, so bound the map: keep only fencings still in the history.
    successes.values().removeIf(one -> after.record(one.record().id()).isEmpty());
    return of(watches, successes);
  }

  private static boolean isPending(FencingHistory history, NodeName target) {
    return !history.pending(record -> record.aim().target().equals(target)).isEmpty();
  }

  private static Set<NodeName> entered(Change change, Function<View, Set<NodeName>> part) {
    return Sets.difference(
        change.after().surroundings().view().map(part).orElse(ImmutableSortedSet.of()),
        change.before().surroundings().view().map(part).orElse(ImmutableSortedSet.of()));
  }

  private static WitnessedFencings of(
      Map<NodeName, Watch> watches, Map<NodeName, Success> successes) {
    return new WitnessedFencings(
        ImmutableSortedMap.copyOf(watches), ImmutableSortedMap.copyOf(successes));
  }
}
