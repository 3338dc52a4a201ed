package io.systole.protocol.join;

import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * The join sequence. It ensures that all members have the same CIB and have reported the state of
 * their resources before the DC decides anything. One run of the sequence is a <i>round</i>:
 *
 * <ol>
 *   <li>The DC chooses a new epoch, and invites all members with a {@code JoinOffer}.
 *   <li>Each member replies with a {@code JoinRequest}, which has a summary of the member's CIB.
 *   <li>When all requests have arrived, the DC has all nodes adopt the best CIB, and then sends
 *       {@code JoinAck}.
 *   <li>Each member writes its history of operations into the CIB, and sends {@code JoinConfirm}.
 *   <li>When all members have confirmed, the round is complete.
 * </ol>
 *
 * <p>The DC is a member too, and joins by the same messages. It opens a round:
 *
 * <ul>
 *   <li>after its election, which follows every change of the view;
 *   <li>when a member asks for a round with {@code JoinAnnounce}, for example because the view of
 *       the CIB managers has changed, or because the DC has reused an epoch after a crash;
 *   <li>when it has completed a round for a part of the cluster, and now acts for all of it;
 *   <li>when the previous round has failed.
 * </ul>
 *
 * <p>Each round has a greater epoch than the one before. Replies to an older round are refused.
 */
public final class Join implements Machine<JoinState, JoinEvent, JoinEffect> {

  private final JoinMember member;
  private final JoinCoordinator coordinator;

  public Join(JoinConstants constants) {
    this.member = new JoinMember(constants);
    this.coordinator = new JoinCoordinator(constants);
  }

  @Override
  public Step<JoinState, JoinEffect> step(JoinState state, JoinEvent event) {
    return switch (event) {
      case JoinEvent.ViewChanged changed -> viewChanged(state, changed.view());
      case JoinEvent.DcElected elected -> dcElected(state, elected);
      case JoinEvent.EpochSeen seen -> epochSeen(state, seen.epoch());
      case JoinEvent.CibTold told -> member.cibTold(state, told.held());
      case JoinEvent.CibLost _ -> member.cibLost(state);
      case JoinEvent.MessageDelivered delivered ->
          messageDelivered(state, delivered.sender(), delivered.message());
      case JoinEvent.RequestDeclined(var sender, var request, String reason) ->
          coordinator.requested(state, sender, request, Optional.of(reason));
      case JoinEvent.Synchronised synchronised ->
          coordinator.synchronised(state, synchronised.epoch());
      case JoinEvent.SynchroniseFailed failed ->
          coordinator.synchroniseFailed(state, failed.epoch());
      case JoinEvent.RoundRefused refused -> member.roundRefused(state, refused.epoch());
      case JoinEvent.HistoryWritten written -> member.historyWritten(state, written.epoch());
      case JoinEvent.TimerFired fired -> timerFired(state, fired.timer());
      case JoinEvent.RoundWanted wanted -> coordinator.roundWanted(state, wanted.epoch());
    };
  }

  /** Resets all phases until the election has a winner. Spec: Join!ViewChanged. */
  private static Step<JoinState, JoinEffect> viewChanged(JoinState state, View view) {
    return Step.to(
        state.inView(view),
        new JoinEffect.CancelTimer(JoinTimer.OFFER),
        new JoinEffect.CancelTimer(JoinTimer.INTEGRATION),
        new JoinEffect.CancelTimer(JoinTimer.FINALIZATION),
        new JoinEffect.CancelTimer(JoinTimer.RETRY));
  }

  private Step<JoinState, JoinEffect> dcElected(JoinState state, JoinEvent.DcElected elected) {
    JoinState under = state.under(elected.dc()).seeing(elected.greatest());
    return coordinator.leads(under) ? coordinator.open(under) : member.awaitOffer(under);
  }

  /** Records a greater epoch. A DC then gives up its round. Spec: Join!EpochSeen. */
  private Step<JoinState, JoinEffect> epochSeen(JoinState state, Epoch epoch) {
    if (epoch.compareTo(state.seen()) <= 0) {
      return Step.refuse(state, JoinRefusal.NOTHING_NEW);
    }
    JoinState knowing = state.seeing(epoch);
    return state.round().isPresent() ? coordinator.superseded(knowing) : Step.to(knowing);
  }

  private Step<JoinState, JoinEffect> messageDelivered(
      JoinState state, NodeName sender, JoinMessage message) {
    return switch (message) {
      case JoinMessage.JoinAnnounce announce -> coordinator.announced(state, sender, announce);
      case JoinMessage.JoinOffer offer -> member.offered(state, sender, offer);
      case JoinMessage.JoinRequest request -> coordinator.requested(state, sender, request);
      case JoinMessage.JoinAck ack -> member.acknowledged(state, sender, ack);
      case JoinMessage.JoinNack nack -> member.refused(state, sender, nack);
      case JoinMessage.JoinConfirm confirm -> coordinator.confirmed(state, sender, confirm);
    };
  }

  private Step<JoinState, JoinEffect> timerFired(JoinState state, JoinTimer timer) {
    return switch (timer) {
      case OFFER -> member.offerOverdue(state);
      case INTEGRATION -> coordinator.integrationOverdue(state);
      case FINALIZATION -> coordinator.finalizationOverdue(state);
      case RETRY -> coordinator.retryDue(state);
    };
  }
}
