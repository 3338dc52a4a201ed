package io.systole.protocol.nodes;

import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * Fences a member that does not vote in the election of a DC. A controller that hangs in the kernel
 * can't be killed, so Corosync keeps it as a member. Every election then waits for its vote.
 * Without a DC there is no plan, so this class requests the fencing directly.
 */
final class SilentMembers {

  private final NodeName self;

  SilentMembers(NodeName self) {
    this.self = self;
  }

  static void votingChanged(Draft<NodesState, NodesEffect> draft, NodesEvent.VotingChanged voting) {
    if (voting.ended()) {
      draft.emit(new NodesEffect.CancelSilence());
    }
    if (voting.begun()) {
      draft.emit(new NodesEffect.StartSilence());
    }
  }

  /** Fences the members that have not voted in time. Only one of the other members does so. */
  void lastCall(Draft<NodesState, NodesEffect> draft, NodesEvent.LastCallPassed call) {
    draft.emit(new NodesEffect.StartSilence());
    FencingContext situation = call.situation();
    LastResort rule =
        new LastResort(call.members(), call.voters(), situation.mayFence(), situation.policy());
    if (!call.voters().contains(self)
        || !self.equals(rule.requester(situation.seen().coordinator()))) {
      return;
    }
    Optional<String> objection = rule.objection().or(() -> inability(situation));
    for (NodeName silent : rule.silent()) {
      draft.emit(
          objection.isPresent()
              ? new NodesEffect.Warn(silent, objection.get())
              : situation.policy().unplanned(situation.seen(), silent));
    }
  }

  private static Optional<String> inability(FencingContext situation) {
    if (!situation.fencer()) {
      return Optional.of("this node's fencer does not answer");
    }
    return situation.seen().number() == 0
        ? Optional.of("the cluster has never had a DC")
        : Optional.empty();
  }
}
