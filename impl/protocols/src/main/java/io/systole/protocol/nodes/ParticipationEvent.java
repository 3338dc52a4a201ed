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
   * @param conflict why this node may not join as it is configured
   * @param hadView whether this controller has been in its groups before
   */
  record HistoryArrived(
      Element history, boolean holding, Optional<String> conflict, boolean hadView)
      implements ParticipationEvent {}

  /**
   * An administrator stops this node.
   *
   * @param early whether this controller has never voted in an election
   */
  record LeaveRequested(long nowSeconds, boolean early, boolean hadView)
      implements ParticipationEvent {}

  /** The attribute manager has a shutdown attribute of this node. */
  record ShutdownFound() implements ParticipationEvent {}

  record LeaveAllowed(String reason) implements ParticipationEvent {}

  /** This node has accepted the offer to join a round in its current view. */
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

  /** Which boot of this node a fencing names. */
  enum FencedBoot {
    PRESENT,
    OTHER,
    UNNAMED
  }

  /** No device could fence this node, although the other nodes expect this node to stop. */
  record SelfFencingFailed() implements ParticipationEvent {}
}
