package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * The state that decides whether this node can take part in the cluster.
 *
 * @param inGroups whether this controller is in the engine's process groups, or is joining them
 * @param holding whether the executor's last reported history had a resource that is not stopped
 * @param since the first epoch in which this controller had quorum or a resource; 0 until then
 * @param leavingSince when this node was asked to leave, in seconds since 1970
 * @param left whether this node has left or has permission to leave; it then takes no part
 */
@RecordBuilder
public record ParticipationState(
    boolean inGroups,
    Daemons daemons,
    boolean holding,
    long since,
    Optional<Long> leavingSince,
    boolean left)
    implements ParticipationStateBuilder.With {

  public static final ParticipationState INITIAL =
      new ParticipationState(
          false,
          new Daemons(ImmutableSortedSet.of(), ImmutableSortedSet.of(), ImmutableSortedSet.of()),
          false,
          0,
          Optional.empty(),
          false);

  /**
   * The state of the controller's connections to the daemons of this node.
   *
   * @param awaited the daemons that still have time to connect, or to answer a request
   * @param overdue the daemons that did not connect or answer in time
   */
  public record Daemons(
      ImmutableSortedSet<LocalDaemon> connected,
      ImmutableSortedSet<LocalDaemon> awaited,
      ImmutableSortedSet<LocalDaemon> overdue) {}

  public boolean has(LocalDaemon daemon) {
    return daemons.connected.contains(daemon);
  }

  /** Names a daemon that does not answer, and so keeps this node out of the cluster. */
  public Optional<String> daemonFault() {
    return daemons.overdue.stream()
        .findFirst()
        .map(daemon -> "its " + name(daemon) + " does not answer");
  }

  private static String name(LocalDaemon daemon) {
    return switch (daemon) {
      case CIB -> "CIB manager";
      case SCHEDULER -> "scheduler";
      case EXECUTOR -> "executor";
      case FENCER -> "fencer";
      case ATTRIBUTES -> "attribute manager";
    };
  }

  ParticipationState withConnected(ImmutableSortedSet<LocalDaemon> connected) {
    Daemons next = new Daemons(connected, daemons.awaited, daemons.overdue);
    return withDaemons(next);
  }

  ParticipationState withLate(
      ImmutableSortedSet<LocalDaemon> awaited, ImmutableSortedSet<LocalDaemon> overdue) {
    Daemons next = new Daemons(daemons.connected, awaited, overdue);
    return withDaemons(next);
  }

  ParticipationState engagedIn(Epoch epoch) {
    return since == 0
        ? new ParticipationState(inGroups, daemons, holding, epoch.number(), leavingSince, left)
        : this;
  }

  ParticipationState leaving(long nowSeconds) {
    return withLeavingSince(Optional.of(nowSeconds));
  }
}
