package io.systole.protocol.controller;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.join.JoinRound;
import java.util.Optional;

/**
 * The fencing of a lost node, requested when the DC opens the epoch. The device then works while
 * the members join and the scheduler plans. Its result is kept until the plan is there, so the plan
 * is the one that would have requested the fencing, with the same order and notifications.
 *
 * @param epoch the number of the last epoch for which an early fencing was considered
 * @param request until the plan is there
 * @param result if it has come before the plan
 */
public record EarlyFencing(
    long epoch,
    Optional<ControllerEffect.Fence> request,
    Optional<ControllerEvent.FenceEnded> result) {
  static final EarlyFencing NONE = none(0);

  private static EarlyFencing none(long epoch) {
    return new EarlyFencing(epoch, Optional.empty(), Optional.empty());
  }

  /** Ends what belongs to a past round, and considers a new round once. */
  static void settle(StepContext step) {
    Optional<Epoch> round = step.state().join().round().map(JoinRound::epoch);
    boolean considered = round.filter(e -> e.number() == of(step).epoch).isPresent();
    if (!considered || !step.state().daemons().has(Service.FENCER)) {
      release(step);
    }
    // The replica may report the end of its term after the election is over.
    if (!considered && round.isPresent() && !step.state().daemons().synchronised()) {
      Optional<ControllerEffect.Fence> request = CertainFencing.of(step.state(), round.get());
      step.set(
          step.state()
              .withEarlyFencing(new EarlyFencing(round.get().number(), request, Optional.empty())));
      request.ifPresent(fence -> {
        step.changeAdmission(old -> old.requested(fence.target(), fence.epoch().number()));
        step.emit(new ControllerEffect.FenceEarly(fence));
      });
    }
  }

  /** Whether the node's fencing was requested and waits for the plan. */
  static boolean isRequested(StepContext step, NodeName target) {
    return of(step).request.filter(fence -> fence.target().equals(target)).isPresent();
  }

  /** Keeps a result that has come before the plan, and handles any other. */
  static void ended(StepContext step, ControllerEvent.FenceEnded ended) {
    EarlyFencing early = of(step);
    if (isRequested(step, ended.target()) && ended.epoch().number() == early.epoch) {
      step.set(
          step.state()
              .withEarlyFencing(new EarlyFencing(early.epoch, early.request, Optional.of(ended))));
    } else {
      FencingEffectHandler.ended(step, ended);
    }
  }

  /** The fencer knows of another fencing of the node, so the plan decides. */
  static void declined(StepContext step, ControllerEvent.EarlyFencingDeclined declined) {
    step.changeAdmission(old -> old.answered(declined.target(), declined.epoch().number()));
    if (declined.epoch().number() == of(step).epoch) {
      release(step);
      FencingEffectHandler.askAgain(step, declined.target()::equals);
    }
  }

  /** From now on the fencing is an ordinary one. */
  static void release(StepContext step) {
    EarlyFencing early = of(step);
    if (early.request.isPresent()) {
      step.set(step.state().withEarlyFencing(none(early.epoch)));
      early.result.ifPresent(ended -> FencingEffectHandler.ended(step, ended));
    }
  }

  private static EarlyFencing of(StepContext step) {
    return step.state().earlyFencing();
  }
}
