package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.ComposedMachine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.protocol.election.Election;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.Join;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.operations.Ledger;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.transition.Transition;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One step of the controller while it is being taken: the state so far and the effects so far. It
 * lives as long as the step and is seen by nobody else.
 */
final class StepContext {

  private final ControllerConstants constants;
  private final Machines machines;
  private final ControllerState before;
  private final ComposedMachine.Parts parts;
  private final ImmutableList.Builder<ControllerEffect> effects = ImmutableList.builder();

  /** An effect may end an action at once. The effects of that end come after the earlier ones. */
  private final Deque<TransitionEffect> transitionEffects = new ArrayDeque<>();

  private ControllerState state;
  private boolean anyEffect;
  private Optional<Refusal> refusal = Optional.empty();

  /** The machines that a controller is composed of. */
  record Machines(Election election, Join join, Transition transition, Ledger ledger) {}

  StepContext(
      ControllerConstants constants,
      Machines machines,
      ControllerState before,
      ComposedMachine.Parts parts) {
    this.constants = constants;
    this.machines = machines;
    this.before = before;
    this.parts = parts;
    this.state = before;
  }

  ControllerConstants constants() {
    return state.leadership().listed().map(constants::with).orElse(constants);
  }

  NodeName self() {
    return constants.self();
  }

  ControllerState state() {
    return state;
  }

  void set(ControllerState next) {
    state = next;
  }

  void emit(ControllerEffect effect) {
    effects.add(effect);
    anyEffect = true;
  }

  void multicast(ControllerMessage message) {
    emit(new ControllerEffect.Multicast(message));
  }

  /** Starts a timer with the duration that the cluster options give. */
  void startTimer(Timer timer) {
    Duration after = TimerDurations.of(timer.kind(), state.daemons().options());
    emit(new ControllerEffect.StartTimer(timer, after));
  }

  void startTimer(Timer.Kind kind) {
    startTimer(Timer.of(kind));
  }

  void cancel(Timer.Kind kind) {
    emit(new ControllerEffect.CancelTimer(Timer.of(kind)));
  }

  /** Notes why nothing follows from the event, in case nothing does. */
  void refuse(Refusal reason) {
    refusal = refusal.or(() -> Optional.of(reason));
  }

  void stepElection(ElectionEvent event) {
    Step<ElectionState, ElectionEffect> step = machines.election().step(state.election(), event);
    parts.stepped("Election", event, state.election(), step);
    step.refusal().ifPresent(this::refuse);
    if (step.refusal().isEmpty()) {
      state = state.withElection(step.state());
    }
    step.effects().forEach(effect -> ElectionEffectHandler.carryOut(this, effect));
  }

  void stepJoin(JoinEvent event) {
    Step<JoinState, JoinEffect> step = machines.join().step(state.join(), event);
    parts.stepped("Join", event, state.join(), step);
    step.refusal().ifPresent(this::refuse);
    if (step.refusal().isEmpty()) {
      state = state.withJoin(step.state());
    }
    step.effects().forEach(effect -> JoinEffectHandler.carryOut(this, effect));
  }

  void stepTransition(TransitionEvent event) {
    Step<TransitionState, TransitionEffect> step =
        machines.transition().step(state.transition(), event);
    parts.stepped("Transition", event, state.transition(), step);
    step.refusal().ifPresent(this::refuse);
    if (step.refusal().isEmpty()) {
      state = state.withTransition(step.state());
    }
    boolean outermost = transitionEffects.isEmpty();
    transitionEffects.addAll(step.effects());
    while (outermost && !transitionEffects.isEmpty()) {
      TransitionEffectHandler.carryOut(this, transitionEffects.element());
      transitionEffects.remove();
    }
  }

  /** Changes the state of the DC, if this node is the DC. */
  void changeDc(UnaryOperator<DcState> change) {
    state.dc().ifPresent(dc -> state = state.withDc(change.apply(dc)));
  }

  void changeAdmission(UnaryOperator<Admission> change) {
    state = state.withNodes(state.nodes().with(change.apply(state.nodes().admission())));
  }

  /** Whether this node leads a round that leaves the other node out. */
  boolean bars(NodeName node) {
    return state.join().round().isPresent() && state.nodes().admission().barred().contains(node);
  }

  LedgerState ledger() {
    return state.dc().map(DcState::ledger).orElse(LedgerState.CLOSED);
  }

  void stepLedger(LedgerEvent event) {
    Step<LedgerState, LedgerEffect> step = machines.ledger().step(ledger(), event);
    // A dispatch follows each event, so its refusals would double the length of a trace.
    if (step.refusal().isEmpty()) {
      parts.stepped("Ledger", event, ledger(), step);
      changeDc(dc -> dc.with(step.state()));
    }
    step.effects().forEach(effect -> LedgerEffectHandler.carryOut(this, effect));
  }

  /** Returns the result of the step. */
  Step<ControllerState, ControllerEffect> end() {
    return !anyEffect && state.equals(before)
        ? Step.refuse(before, refusal.orElse(ControllerRefusal.NOTHING_TO_DO))
        : Step.to(state, effects.build());
  }
}
