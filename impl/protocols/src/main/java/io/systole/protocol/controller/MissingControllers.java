package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gives a node whose controller is missing its time to come back. Only a confirmed join ends that
 * time, so a controller that comes and goes can't put its fencing off. Every controller counts the
 * time, because any of them may be the DC when it is over.
 *
 * <p>Spec: {@code MissingControllers}.
 */
final class MissingControllers {
  private MissingControllers() {}

  /** A round may not complete without a known member, so its time begins with the view. */
  static void viewChanged(StepContext step, View view) {
    Cib cib = step.state().daemons().cib();
    update(step, view, node -> NodeStates.isExpectedUp(cib, node));
  }

  /** A member that was left behind has had its time. */
  static void roundCompleted(StepContext step, View view) {
    update(step, view, _ -> true);
    for (NodeName node : Sets.intersection(presence(step).awaited(), view.members())) {
      step.emit(new ControllerEffect.CancelTimer(limit(node)));
      put(step, presence(step).givingUp(node));
    }
  }

  /** Whether the scheduler trusts the history of a node that cannot report. */
  static boolean anyCountsAsOnline(StepContext step) {
    return presence(step).awaited().stream()
        .flatMap(node -> step.state().daemons().cib().nodeState(node).stream())
        .anyMatch(state -> new NodeState(state).hasController());
  }

  static void confirmed(StepContext step, NodeName node) {
    keepOnly(step, other -> !other.equals(node));
  }

  /** A node was fenced, so that nobody waits for its controller any more. */
  static void fenced(StepContext step, NodeName node) {
    keepOnly(step, other -> !other.equals(node));
    Optional<DcState> held = step.state().dc().filter(DcState::held);
    if (held.isPresent() && presence(step).awaited().isEmpty()) {
      step.cancel(Timer.Kind.RETURN_HOLD);
      step.set(step.state().withDc(held.get().released()));
    }
  }

  /** A node's controller did not come back in time: the node has to be fenced. */
  static void giveUp(StepContext step, NodeName node) {
    NodeTracker presence = step.state().nodes();
    if (!presence.awaited().contains(node)) {
      step.refuse(ControllerRefusal.TIMER_OVER);
      return;
    }
    step.set(step.state().withNodes(presence.givingUp(node)));
    if (step.state().dc().isPresent()) {
      String id = NodeIds.of(step, node);
      CibProposer.want(
          step,
          ProposalQueue.Purpose.UPKEEP,
          ImmutableList.of(
              NodeStates.withoutController(id, node), NodeStates.forgetAttributes(id)));
      SchedulerRequests.want(step, "the controller of " + node + " did not come back");
    }
  }

  private static void update(StepContext step, View view, Predicate<NodeName> awaitable) {
    keepOnly(step, node -> mayReturn(step, view, node));
    for (NodeName node : Sets.difference(view.nodes(), view.members())) {
      if (mayReturn(step, view, node) && awaitable.test(node) && !presence(step).isMissing(node)) {
        step.startTimer(limit(node));
        put(step, presence(step).awaiting(node));
      }
    }
  }

  /**
   * Whether another node's controller may come back and still run what it ran. One that was fenced
   * runs nothing, though it may have been started again before anybody missed it.
   */
  private static boolean mayReturn(StepContext step, View view, NodeName node) {
    return view.nodes().contains(node)
        && !node.equals(step.self())
        && !NodeStates.isExpectedDown(step.state().daemons().cib(), node)
        && !presence(step).isFenced(node);
  }

  private static void keepOnly(StepContext step, Predicate<NodeName> missing) {
    for (NodeName node : presence(step).awaited()) {
      if (!missing.test(node)) {
        step.emit(new ControllerEffect.CancelTimer(limit(node)));
      }
    }
    put(step, presence(step).missingOnly(missing));
  }

  private static Timer limit(NodeName node) {
    return new Timer(Timer.Kind.RETURN_LIMIT, node.value());
  }

  private static NodeTracker presence(StepContext step) {
    return step.state().nodes();
  }

  private static void put(StepContext step, NodeTracker presence) {
    step.set(step.state().withNodes(presence));
  }
}
