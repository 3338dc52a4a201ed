package io.systole.protocol.nodes;

import io.systole.kernel.Epoch;
import io.systole.xml.Element;
import java.util.Optional;

/** The inputs of {@link Participation}. */
public sealed interface ParticipationEvent {

  record Connected(LocalDaemon daemon) implements ParticipationEvent {}

  record Disconnected(LocalDaemon daemon) implements ParticipationEvent {}

  record LimitPassed(LocalDaemon daemon) implements ParticipationEvent {}

  record ViewChanged() implements ParticipationEvent {}

  /** The CIB needs the executor's whole history. */
  record HistoryNeeded() implements ParticipationEvent {}

  /**
   * The executor has sent its whole history.
   *
   * @param holding whether the history has a resource that may be active
   * @param conflict the error in this node's configuration that forbids it to join, if any
   * @param hadView whether this controller has joined the other controllers before
   */
  record HistoryArrived(
      Element history, boolean holding, Optional<String> conflict, boolean hadView)
      implements ParticipationEvent {}

  /**
   * An administrator has asked this node to shut down.
   *
   * @param early true before this node first votes for a DC; the node may then just stop
   */
  record LeaveRequested(long nowSeconds, boolean early, boolean hadView)
      implements ParticipationEvent {}

  /** The attribute manager has a shutdown attribute of this node. */
  record ShutdownFound() implements ParticipationEvent {}

  /** An attribute of this node was deleted, and the node has no shutdown attribute. */
  record ShutdownMissed() implements ParticipationEvent {}

  record LeaveAllowed(String reason) implements ParticipationEvent {}

  /** This node has accepted a DC's invitation to join a round in the current view. */
  record EpochJoined(Epoch epoch, boolean quorate) implements ParticipationEvent {}

  /** This node's executor is ordered to start, promote or migrate a resource. */
  record ActivationOrdered(Epoch epoch) implements ParticipationEvent {}

  /**
   * The cluster has fenced this node.
   *
   * @param asOf the epoch of the request, if it is known
   * @param joined the epoch that this node is a member of now
   */
  record SelfFenced(Optional<Epoch> asOf, Optional<Epoch> joined, FencedBoot boot, String reason)
      implements ParticipationEvent {}

  /** Whether a fencing recorded this node's current boot id, another one, or none. */
  enum FencedBoot {
    PRESENT,
    OTHER,
    UNNAMED
  }

  /** This node has lost quorum and has to fence itself, but no device could do that. */
  record SelfFencingFailed() implements ParticipationEvent {}
}
