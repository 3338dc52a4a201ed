package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinTimer;

/** Carries out what the join sequence asks for. */
final class JoinEffectHandler {

  private JoinEffectHandler() {}

  static void carryOut(StepContext step, JoinEffect effect) {
    switch (effect) {
      case JoinEffect.Say say -> step.multicast(VoteHandover.attach(step, say.message()));
      case JoinEffect.OpenEpoch open -> openEpoch(step, open.epoch());
      case JoinEffect.Synchronise synchronise -> synchronise(step, synchronise);
      case JoinEffect.WriteHistory write -> MemberOperations.askHistory(step, write.epoch());
      case JoinEffect.CompleteJoin complete -> DcLifecycle.begin(step, complete);
      case JoinEffect.CallElection _ -> callElection(step);
      case JoinEffect.StartTimer start -> step.startTimer(kind(start.timer()));
      case JoinEffect.CancelTimer cancel -> step.cancel(kind(cancel.timer()));
    }
  }

  /**
   * Lets a barred node in. The fencing may just have reset it, and a round must not count it as a
   * member then. An election needs its vote, or a view without it.
   */
  static void admitReleased(StepContext step) {
    if (step.state().dc().isPresent() && step.state().nodes().admission().anyReleased()) {
      callElection(step);
    }
  }

  private static void callElection(StepContext step) {
    DcLifecycle.stop(step);
    step.stepElection(new ElectionEvent.ElectionCalled());
  }

  private static void openEpoch(StepContext step, Epoch epoch) {
    DcLifecycle.stop(step);
    View view = step.state().join().view().orElseThrow();
    step.changeAdmission(old -> old.opened(SortedCollections.without(view.members(), step.self())));
    step.emit(new ControllerEffect.AnnounceEpoch(epoch));
  }

  private static void synchronise(StepContext step, JoinEffect.Synchronise wanted) {
    if (!step.state().daemons().has(Service.CIB)) {
      step.stepJoin(new JoinEvent.SynchroniseFailed(wanted.epoch()));
      return;
    }
    step.startTimer(Timer.Kind.SYNCHRONISATION);
    Mandate mandate = LeadershipRules.mandate(step);
    step.set(
        step.state().withLeadership(step.state().leadership().ordering(wanted.epoch(), mandate)));
    step.emit(
        new ControllerEffect.SynchroniseCib(
            wanted.epoch(), wanted.source(), wanted.replicas(), mandate));
  }

  private static Timer.Kind kind(JoinTimer timer) {
    return switch (timer) {
      case OFFER -> Timer.Kind.OFFER;
      case INTEGRATION -> Timer.Kind.INTEGRATION;
      case FINALIZATION -> Timer.Kind.FINALIZATION;
      case RETRY -> Timer.Kind.JOIN_RETRY;
    };
  }
}
