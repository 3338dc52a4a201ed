package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Machine;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.leadership.LeadershipEffect;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.ParticipationEffect;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.operations.OrdersState;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.proposals.ProposalQueue;
import io.systole.protocol.proposals.ProposalsEffect;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.StatusEffect;
import io.systole.protocol.status.StatusEvent;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The queue of one step of the controller. An entry delivers an event to a machine, or routes one
 * effect. New entries go to the front of the queue, so all consequences of an effect are processed
 * before the next effect is routed.
 */
final class Router {

  final Port<ElectionState, ElectionEvent, ElectionEffect> election;
  final Port<JoinState, JoinEvent, JoinEffect> join;
  final Port<ParticipationState, ParticipationEvent, ParticipationEffect> participation;
  final Port<NodesState, NodesEvent, NodesEffect> nodes;
  final Port<LeadershipState, LeadershipEvent, LeadershipEffect> leadership;
  final Port<PlannerState, PlannerEvent, PlannerEffect> planner;
  final Port<TransitionState, TransitionEvent, TransitionEffect> transition;
  final Port<LedgerState, LedgerEvent, LedgerEffect> ledger;
  final Port<OrdersState, OrdersEvent, OrdersEffect> orders;
  final Port<StatusState, StatusEvent, StatusEffect> status;
  final Port<ProposalQueue, ProposalsEvent, ProposalsEffect> proposals;

  private final Machines machines;
  private final Delivery delivery;
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private final List<Runnable> added = new ArrayList<>();
  private final Deque<TransitionEffect> actions = new ArrayDeque<>();
  private final ImmutableList.Builder<ControllerEffect> effects = ImmutableList.builder();
  private Optional<Refusal> refusal = Optional.empty();

  interface Delivery {
    <S, E, F> Step<S, F> step(Machine<S, E, F> machine, S state, E event);
  }

  Router(Machines machines, ControllerState state, Delivery delivery) {
    this.machines = machines;
    this.delivery = delivery;
    election = new Port<>(machines.election(), state.election(), each(RoundRoutes::ofElection));
    join = new Port<>(machines.join(), state.join(), each(RoundRoutes::ofJoin));
    participation =
        new Port<>(machines.participation(), state.participation(), each(NodeRoutes::ofSelf));
    nodes = new Port<>(machines.nodes(), state.nodes(), each(NodeRoutes::ofPeers));
    leadership =
        new Port<>(machines.leadership(), state.leadership(), each(RoundRoutes::ofLeadership));
    planner = new Port<>(machines.planner(), state.planner(), each(PlanRoutes::ofPlanner));
    transition = new Port<>(machines.transition(), state.transition(), this::inTurn);
    ledger = new Port<>(machines.ledger(), state.ledger(), each(OrderRoutes::ofLedger));
    orders = new Port<>(machines.orders(), state.orders(), each(OrderRoutes::ofOrders));
    status = new Port<>(machines.status(), state.status(), each(StatusRoutes::ofStatus));
    proposals =
        new Port<>(machines.proposals(), state.proposals(), each(StatusRoutes::ofProposals));
  }

  final class Port<S, E, F> {

    private final Machine<S, E, F> machine;
    private final Consumer<List<F>> route;
    private S state;

    private Port(Machine<S, E, F> machine, S state, Consumer<List<F>> route) {
      this.machine = machine;
      this.state = state;
      this.route = route;
    }

    void send(E event) {
      added.add(() -> deliver(event));
    }

    /** Sends an event that is built at delivery, from the machines' states at that time. */
    void sendWith(Function<MachineFactCollector, E> event) {
      added.add(() -> deliver(event.apply(facts())));
    }

    void sendIfAny(Function<MachineFactCollector, Optional<? extends E>> event) {
      added.add(() -> event.apply(facts()).ifPresent(this::deliver));
    }

    private void deliver(E event) {
      Step<S, F> step = delivery.step(machine, state, event);
      refusal = refusal.or(step::refusal);
      state = step.state();
      route.accept(step.effects());
    }
  }

  void run(Runnable first) {
    for (Runnable entry = first; entry != null; entry = queue.poll()) {
      entry.run();
      added.reversed().forEach(queue::push);
      added.clear();
    }
  }

  void then(Consumer<MachineFactCollector> entry) {
    added.add(() -> entry.accept(facts()));
  }

  void emit(ControllerEffect effect) {
    added.add(() -> effects.add(effect));
  }

  void multicast(ControllerMessage message) {
    emit(new ControllerEffect.Multicast(message));
  }

  void start(Timer timer) {
    start(timer, TimerDurations.of(timer.kind(), status.state.options()));
  }

  void start(Timer timer, Duration after) {
    emit(new ControllerEffect.StartTimer(timer, after));
  }

  void start(Timer.Kind kind) {
    start(Timer.of(kind));
  }

  void cancel(Timer timer) {
    emit(new ControllerEffect.CancelTimer(timer));
  }

  void cancel(Timer.Kind kind) {
    cancel(Timer.of(kind));
  }

  MachineFactCollector facts() {
    return new MachineFactCollector(machines, state());
  }

  ControllerState state() {
    return new ControllerState(
        election.state,
        join.state,
        participation.state,
        nodes.state,
        leadership.state,
        planner.state,
        transition.state,
        ledger.state,
        orders.state,
        status.state,
        proposals.state);
  }

  ImmutableList<ControllerEffect> effects() {
    return effects.build();
  }

  /** The first refusal by any machine; reported if the controller's step changes nothing. */
  Optional<Refusal> firstRefusal() {
    return refusal;
  }

  private <F> Consumer<List<F>> each(BiConsumer<Router, F> route) {
    return all -> all.forEach(effect -> added.add(() -> route.accept(this, effect)));
  }

  /**
   * Routes a transition's effects in the sequence in which they arose. For the other machines, a
   * new effect jumps ahead of the effects that are still waiting.
   */
  private void inTurn(List<TransitionEffect> more) {
    boolean idle = actions.isEmpty();
    actions.addAll(more);
    if (idle) {
      nextAction();
    }
  }

  private void nextAction() {
    if (!actions.isEmpty()) {
      added.add(() -> PlanRoutes.ofTransition(this, actions.element()));
      added.add(() -> {
        actions.remove();
        nextAction();
      });
    }
  }
}
