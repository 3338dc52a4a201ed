package io.systole.protocol.join;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * One node's state in the join sequence.
 *
 * @param seen the greatest epoch that this node knows of; lesser epochs are refused
 * @param view the view of the controllers; empty before the first view
 * @param dc the DC that was elected in this view
 * @param phase this node's phase as a member
 * @param offer the epoch of the latest offer that this node accepted in this view
 * @param held the summary of this node's CIB, while its CIB manager is reachable
 * @param round the round that this node leads, if it is the DC
 */
@RecordBuilder
public record JoinState(
    Epoch seen,
    Optional<View> view,
    Optional<NodeName> dc,
    MemberPhase phase,
    Optional<Epoch> offer,
    Optional<HeldCib> held,
    Optional<JoinRound> round)
    implements JoinStateBuilder.With {

  /** The state of a node that has just started. */
  public static JoinState initial(NodeName self) {
    return new JoinState(
        new Epoch(0, self),
        Optional.empty(),
        Optional.empty(),
        MemberPhase.IDLE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** The round, if it is complete, so that this node may decide for the cluster. */
  public Optional<JoinRound> completed() {
    return round.filter(r -> r.stage() == JoinStage.COMPLETE);
  }

  /** The epoch of the current round, once this node has sent {@code JoinConfirm} for it. */
  public Optional<Epoch> confirmed() {
    return offer.filter(_ -> phase == MemberPhase.CONFIRMED);
  }

  /** Whether the view has quorum, and this node is writing its history for round {@code epoch}. */
  public boolean isAcknowledgedWithQuorum(Epoch epoch) {
    return phase == MemberPhase.ACKNOWLEDGED
        && offer.equals(Optional.of(epoch))
        && view.filter(View::quorate).isPresent();
  }

  /** The epoch of the completed round, if the sender was left out of it and still tries to join. */
  public Optional<Epoch> missedBy(NodeName sender, JoinMessage message) {
    return completed()
        .filter(complete -> complete.phase(sender) == JoinPhase.NONE)
        .map(JoinRound::epoch)
        .filter(epoch ->
            (message instanceof JoinMessage.JoinRequest request && request.epoch().equals(epoch))
                || message.equals(new JoinMessage.JoinConfirm(epoch)));
  }

  JoinState inView(View newView) {
    return new JoinState(
        seen,
        Optional.of(newView),
        Optional.empty(),
        MemberPhase.IDLE,
        Optional.empty(),
        held,
        Optional.empty());
  }

  JoinState under(NodeName newDc) {
    return new JoinState(
        seen, view, Optional.of(newDc), MemberPhase.IDLE, Optional.empty(), held, Optional.empty());
  }

  JoinState seeing(Epoch epoch) {
    Epoch greatest = epoch.compareTo(seen) > 0 ? epoch : seen;
    return withSeen(greatest);
  }

  JoinState offered(Epoch epoch) {
    return withPhase(MemberPhase.OFFERED).withOffer(Optional.of(epoch));
  }

  JoinState leading(JoinRound newRound) {
    return withRound(Optional.of(newRound));
  }

  JoinState notLeading() {
    return withRound(Optional.empty());
  }
}
