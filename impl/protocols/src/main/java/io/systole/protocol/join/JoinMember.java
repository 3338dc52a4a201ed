package io.systole.protocol.join;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.Optional;

/** The member's side of the join sequence. The DC is a member too. */
final class JoinMember {

  private final JoinConstants constants;

  JoinMember(JoinConstants constants) {
    this.constants = constants;
  }

  Step<JoinState, JoinEffect> awaitOffer(JoinState state) {
    return Step.to(state, new JoinEffect.StartTimer(JoinTimer.OFFER));
  }

  /** Asks the DC for an offer, since none has come in time. Spec: Join!OfferOverdue. */
  Step<JoinState, JoinEffect> offerOverdue(JoinState state) {
    if (state.dc().isEmpty() || state.phase() != MemberPhase.IDLE) {
      return Step.refuse(state, JoinRefusal.NOTHING_NEW);
    }
    return Step.to(
        state,
        new JoinEffect.Say(new JoinMessage.JoinAnnounce(state.seen())),
        new JoinEffect.StartTimer(JoinTimer.OFFER));
  }

  /** Answers the DC's offer with a join request. Spec: Join!ReceiveOffer. */
  Step<JoinState, JoinEffect> offered(
      JoinState state, NodeName sender, JoinMessage.JoinOffer offer) {
    Epoch epoch = offer.epoch();
    if (!isDc(state, sender, epoch)) {
      return Step.refuse(state, JoinRefusal.NOT_FROM_DC);
    }
    if (epoch.compareTo(state.seen()) < 0) {
      // The offer's epoch is outdated, so this node would refuse the DC's orders. Send the greatest
      // known epoch to the DC, which may have forgotten that epoch in a crash.
      return Step.to(state, new JoinEffect.Say(new JoinMessage.JoinAnnounce(state.seen())));
    }
    if (!offer.to().contains(constants.self())) {
      return epoch.equals(state.seen())
          ? Step.refuse(state, JoinRefusal.NOT_ADDRESSED)
          : Step.to(state.seeing(epoch));
    }
    if (state.offer().filter(epoch::equals).isPresent()) {
      return Step.refuse(state, JoinRefusal.ALREADY_OFFERED);
    }
    JoinState taken = state.seeing(epoch).offered(epoch);
    ImmutableList.Builder<JoinEffect> effects = ImmutableList.builder();
    effects.add(new JoinEffect.CancelTimer(JoinTimer.OFFER));
    return state.held().isPresent()
        ? request(taken, epoch, state.held().get(), effects)
        : Step.to(taken, effects.build());
  }

  /** Records the summary of this node's CIB, which a join request needs. Spec: Join!CibTold. */
  Step<JoinState, JoinEffect> cibTold(JoinState state, HeldCib held) {
    JoinState knowing = state.withHeld(Optional.of(held));
    boolean otherReplicas =
        state.held().filter(old -> !old.replicas().equals(held.replicas())).isPresent();
    return switch (state.phase()) {
      case IDLE, REFUSED -> Step.to(knowing);
      case OFFERED -> request(knowing, state.offer().orElseThrow(), held, ImmutableList.builder());
      case REQUESTED, ACKNOWLEDGED, CONFIRMED ->
          otherReplicas
              ? Step.to(knowing, new JoinEffect.Say(new JoinMessage.JoinAnnounce(state.seen())))
              : Step.to(knowing);
    };
  }

  /**
   * Forgets the summary of this node's CIB, unless the join request was sent. From then on, {@code
   * cibTold} needs the summary to notice a new view of the CIB managers. Spec: Join!CibLost.
   */
  Step<JoinState, JoinEffect> cibLost(JoinState state) {
    return switch (state.phase()) {
      case IDLE, OFFERED, REFUSED -> Step.to(state.withHeld(Optional.empty()));
      case REQUESTED, ACKNOWLEDGED, CONFIRMED -> Step.refuse(state, JoinRefusal.NOTHING_NEW);
    };
  }

  private Step<JoinState, JoinEffect> request(
      JoinState state, Epoch epoch, HeldCib held, ImmutableList.Builder<JoinEffect> effects) {
    effects.add(new JoinEffect.Say(new JoinMessage.JoinRequest(epoch, held, constants.version())));
    return Step.to(state.withPhase(MemberPhase.REQUESTED), effects.build());
  }

  /** Starts writing this node's history into the CIB. Spec: Join!ReceiveAck. */
  Step<JoinState, JoinEffect> acknowledged(
      JoinState state, NodeName sender, JoinMessage.JoinAck ack) {
    if (!isDc(state, sender, ack.epoch())) {
      return Step.refuse(state, JoinRefusal.NOT_FROM_DC);
    }
    if (!state.offer().equals(Optional.of(ack.epoch()))) {
      return Step.refuse(state, JoinRefusal.OTHER_ROUND);
    }
    if (!ack.to().contains(constants.self())) {
      return Step.refuse(state, JoinRefusal.NOT_ADDRESSED);
    }
    if (state.phase() != MemberPhase.REQUESTED) {
      return Step.refuse(state, JoinRefusal.NOT_ASKED);
    }
    return Step.to(
        state.withPhase(MemberPhase.ACKNOWLEDGED), new JoinEffect.WriteHistory(ack.epoch()));
  }

  /** Records that the DC has refused this node's join request. Spec: Join!ReceiveNack. */
  Step<JoinState, JoinEffect> refused(JoinState state, NodeName sender, JoinMessage.JoinNack nack) {
    if (!isDc(state, sender, nack.epoch())) {
      return Step.refuse(state, JoinRefusal.NOT_FROM_DC);
    }
    if (!nack.to().equals(constants.self())) {
      return Step.refuse(state, JoinRefusal.NOT_ADDRESSED);
    }
    if (!state.offer().equals(Optional.of(nack.epoch()))) {
      return Step.refuse(state, JoinRefusal.OTHER_ROUND);
    }
    return Step.to(state.withPhase(MemberPhase.REFUSED));
  }

  /**
   * Asks the DC for a new round, because this node's replica has refused the round's epoch. This
   * happens if the DC reuses an epoch that it forgot in a crash. Spec: Join!RoundRefused.
   */
  Step<JoinState, JoinEffect> roundRefused(JoinState state, Epoch epoch) {
    if (!state.offer().equals(Optional.of(epoch))) {
      return Step.refuse(state, JoinRefusal.OTHER_ROUND);
    }
    return Step.to(state, new JoinEffect.Say(new JoinMessage.JoinAnnounce(state.seen())));
  }

  /** Confirms the join once this node's history is in the CIB. Spec: Join!SendConfirm. */
  Step<JoinState, JoinEffect> historyWritten(JoinState state, Epoch epoch) {
    if (!state.offer().equals(Optional.of(epoch))) {
      return Step.refuse(state, JoinRefusal.OTHER_ROUND);
    }
    if (state.phase() != MemberPhase.ACKNOWLEDGED) {
      return Step.refuse(state, JoinRefusal.NOT_ASKED);
    }
    return Step.to(
        state.withPhase(MemberPhase.CONFIRMED),
        new JoinEffect.Say(new JoinMessage.JoinConfirm(epoch)));
  }

  private static boolean isDc(JoinState state, NodeName sender, Epoch epoch) {
    return epoch.coordinator().equals(sender) && state.dc().filter(sender::equals).isPresent();
  }
}
