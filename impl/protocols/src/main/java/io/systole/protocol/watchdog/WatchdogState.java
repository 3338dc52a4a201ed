package io.systole.protocol.watchdog;

import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of {@link WatchdogMachine}.
 *
 * @param boot this node's boot id; see {@link WatchdogMessage}
 * @param revoked whether this node is being fenced
 * @param orderedBy the peer that was ordered to fence this node. If that peer runs an older
 *     release, this is the only sign that this node must stop feeding its watchdog
 * @param boots the boot ids of the other nodes, as seen since this node gained quorum
 */
@RecordBuilder
public record WatchdogState(
    NodeName self,
    String boot,
    Optional<View> view,
    boolean revoked,
    Optional<NodeName> orderedBy,
    ImmutableSortedMap<NodeName, String> boots,
    ImmutableSortedMap<Long, Wait> waits)
    implements WatchdogStateBuilder.With {

  /**
   * The wait for a target's watchdog to reset the target.
   *
   * @param round how often the wait has been started
   * @param passed whether the timer has fired since the last start
   * @param acknowledged whether the target has confirmed that it has stored the {@code Reset}
   */
  public record Wait(
      long number,
      NodeName target,
      Duration length,
      long round,
      boolean passed,
      boolean acknowledged) {

    Wait anew() {
      return new Wait(number, target, length, round + 1, false, acknowledged);
    }

    Wait pass() {
      return new Wait(number, target, length, round, true, acknowledged);
    }

    Wait acknowledge() {
      return new Wait(number, target, length, round, passed, true);
    }
  }

  /** Creates the initial state. {@code revoked} means that this node is already being fenced. */
  public static WatchdogState initial(NodeName self, String boot, boolean revoked) {
    return new WatchdogState(
        self,
        boot,
        Optional.empty(),
        revoked,
        Optional.empty(),
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of());
  }

  boolean isQuorate() {
    return view.filter(View::quorate).isPresent();
  }

  public boolean isMember(NodeName node) {
    return view.filter(known -> known.members().contains(node)).isPresent();
  }

  WatchdogState in(View newView) {
    return withView(Optional.of(newView));
  }

  WatchdogState revoke() {
    return withRevoked(true);
  }

  WatchdogState withOrder(Optional<NodeName> executor) {
    return withOrderedBy(executor);
  }

  WatchdogState with(Wait wait) {
    return withWaits(SortedCollections.with(waits, wait.number(), wait));
  }

  WatchdogState without(Wait wait) {
    return withWaits(SortedCollections.without(waits, wait.number()));
  }
}
