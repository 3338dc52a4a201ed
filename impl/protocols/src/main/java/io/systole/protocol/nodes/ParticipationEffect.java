package io.systole.protocol.nodes;

import io.systole.xml.Element;
import java.util.Optional;

/** The outputs of {@link Participation}. */
public sealed interface ParticipationEffect {

  record StartLimit(LocalDaemon daemon) implements ParticipationEffect {}

  record CancelLimit(LocalDaemon daemon) implements ParticipationEffect {}

  /** Update the node attributes that report this node's faults. */
  record ReportFaults() implements ParticipationEffect {}

  record AskHistory() implements ParticipationEffect {}

  record TakeHistory(Element history) implements ParticipationEffect {}

  /**
   * Join the groups of the controllers.
   *
   * @param again whether this controller has been in the groups before
   */
  record EnterGroups(boolean again) implements ParticipationEffect {}

  /** Leave the controllers' groups, and assume no quorum, since no further view will arrive. */
  record StandAside(String reason) implements ParticipationEffect {}

  /** Set the shutdown attribute to a time, or remove it. */
  record AnnounceShutdown(Optional<Long> since) implements ParticipationEffect {}

  record StartEscalation() implements ParticipationEffect {}

  record CompleteLeave(String reason) implements ParticipationEffect {}

  record EndMisconfigured(String reason) implements ParticipationEffect {}

  /** End everything on this node: other nodes may already have started its resources. */
  record StopAtOnce(String reason) implements ParticipationEffect {}
}
