package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.Trace;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibMessage;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.operations.LedgerEffect;
import java.util.Optional;

/** Sees each step of one daemon's machine, and has the promises checked. */
final class Observer implements Trace {

  /** The parts of a controller report steps of their own. */
  private static final ImmutableSet<String> PARTS =
      ImmutableSet.of("Election", "Join", "Transition", "Ledger");

  private final SimNode node;
  private final Cluster cluster;
  private final Promises promises;
  private final String name;
  private final ShellContract duties;
  private Optional<Object> state = Optional.empty();
  private long steps;

  Observer(SimNode node, Role role, SimulatedLoop turns) {
    this.node = node;
    this.cluster = node.cluster();
    this.promises = cluster.promises();
    this.name = node.nameOf(role);
    this.duties = new ShellContract(node.disk(), turns, cluster.network().time());
    if (role == Role.FENCER) {
      promises.fencerStarted(name);
      promises.beganAnew(name);
      promises.forgot(devices());
    } else if (role == Role.EXECUTOR) {
      // A full disk may have cost it its journal.
      promises.beganAnew(name);
    }
  }

  long steps() {
    return steps;
  }

  /** The machine's state, once it has taken a step. */
  <S> Optional<S> state(Class<S> type) {
    return state.map(type::cast);
  }

  void agentStarted(boolean activates) {
    duties.agentStarted(activates).ifPresent(this::unfaithful);
  }

  @Override
  public void stepped(TracedStep taken) {
    cluster.trace().stepped(taken);
    if (PARTS.contains(taken.machine())) {
      taken.effects().forEach(this::ofPart);
      return;
    }
    TracedStep step = cluster.sabotage().observed(taken);
    steps++;
    state = Optional.of(step.post());
    cluster.story().stepped(name, step.event(), step.refusal());
    duties.stepped(step).ifPresent(this::unfaithful);
    boolean misread =
        node.hadOtherBuild() && step.event() instanceof CibEvent.Delivered(_, CibMessage.Propose _);
    boolean offered =
        node.handovers().isOffered(step.event()) || cluster.wire().isRelayed(step.event());
    if (!offered || !(misread || cluster.wire().isAsSent(step))) {
      unfaithful("takes what nobody has handed on in that form: " + step.event());
    }
    node.handovers().offer(step);
    cluster.wire().sent(node.name(), step);
    switch (step.post()) {
      case CibState replica -> replica(step, replica);
      case FencingState fencer -> fencer(step, fencer);
      case ExecutorState _ -> executor(step);
      case ControllerState _ -> controller(step);
      default -> {}
    }
  }

  private void ofPart(Object effect) {
    if (effect instanceof LedgerEffect.ReportRefusal refusal
        && !cluster.sabotage().damagesPlans()) {
      promises.broken(Promise.NO_ORDER_IS_REFUSED, name + ": " + refusal.order().sentence());
    }
  }

  private void replica(TracedStep step, CibState replica) {
    promises.replicaStepped(node.name(), replica);
    for (Object effect : step.effects()) {
      if (effect instanceof CibEffect.ReportDivergence diverged && !node.hadOtherBuild()) {
        promises.replicasDiffer(name + " differs from " + diverged.other());
      } else if (effect instanceof CibEffect.TellChanged changed) {
        node.acknowledgements().put(changed.version(), replica.copy().seen());
      }
    }
  }

  private void fencer(TracedStep step, FencingState fencer) {
    boolean taken = step.refusal().isEmpty();
    switch (step.event()) {
      case FencingEvent.EpochSeen seen -> {
        promises.epochHeard(name, seen.epoch());
        promises.epochHeard(devices(), seen.epoch());
      }
      case FencingEvent.DevicesConfigured told when taken ->
          promises.orderObeyed(devices(), told.epoch(), "devices");
      case FencingEvent.FenceRequested(FenceRequest request) when taken && !request.isConfirmed() ->
          promises.orderObeyed(name, request.epoch().orElseThrow(), request.aim().toString());
      default -> {}
    }
    for (Object effect : step.effects()) {
      switch (effect) {
        case FencingEffect.ReplyToClient reply -> promises.fencingTold(name, reply.record());
        case FencingEffect.NotifySubscribers told -> promises.fencingTold(name, told.record());
        default -> {}
      }
    }
    promises.fencerStepped(name, fencer);
  }

  private void controller(TracedStep step) {
    for (Object effect : step.effects()) {
      if (effect instanceof ControllerEffect.AnnounceEpoch(Epoch epoch)) {
        promises.epochOpened(epoch);
      }
    }
  }

  private void executor(TracedStep step) {
    if (step.event() instanceof ExecutorEvent.EpochSeen seen) {
      promises.epochHeard(name, seen.epoch());
    } else if (step.event() instanceof ExecutorEvent.Ordered order && step.refusal().isEmpty()) {
      promises.orderObeyed(name, order.epoch(), order.order().key().toString());
    }
  }

  /**
   * The name under which the epoch of device updates is checked. A restarted fencer has no epoch
   * yet but must accept its own node's devices. Fencing requests are checked separately.
   */
  private String devices() {
    return name + " devices";
  }

  void unfaithful(String how) {
    promises.broken(Promise.SHELLS_ARE_FAITHFUL, name + " " + how);
  }
}
