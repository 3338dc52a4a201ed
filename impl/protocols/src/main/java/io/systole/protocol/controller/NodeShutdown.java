package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.election.ElectionPhase;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The orderly shutdown of a node. The node sets the attribute {@code shutdown}, and the scheduler
 * stops its resources. The DC records that the node is expected to go, and orders it to leave. The
 * node hands over its vote if the others need it, and leaves.
 */
final class NodeShutdown {

  private static final String ATTRIBUTE = "shutdown";

  private NodeShutdown() {}

  static void requested(StepContext step, long nowSeconds) {
    ElectionPhase phase = step.state().election().phase();
    boolean early = phase == ElectionPhase.OUTSIDE || phase == ElectionPhase.HOLDING;
    if (early && !Participation.isAside(step)) {
      gone(step, "there is no cluster yet that could run anything here");
      return;
    }
    if (step.state().orders().leavingSince().isPresent()) {
      step.refuse(ControllerRefusal.NOTHING_TO_DO);
      return;
    }
    step.set(step.state().withOrders(step.state().orders().leaving(nowSeconds)));
    step.startTimer(Timer.Kind.SHUTDOWN_ESCALATION);
    announce(step);
  }

  /** The attribute manager may have forgotten it. */
  static void announce(StepContext step) {
    OptionalLong since = step.state().orders().leavingSince();
    if (since.isPresent() && step.state().daemons().has(Service.ATTRIBUTES)) {
      step.emit(
          new ControllerEffect.UpdateAttribute(
              step.self(), ATTRIBUTE, Optional.of(Long.toString(since.getAsLong()))));
    }
  }

  /**
   * Clears a stale shutdown attribute. Otherwise a node that returns before a DC has noticed its
   * absence would be ordered to leave again.
   */
  static void withdraw(StepContext step, ControllerEvent.AttributesTold told) {
    if (step.state().orders().leavingSince().isEmpty()
        && told.values()
            .getOrDefault(step.self(), ImmutableSortedMap.of())
            .containsKey(ATTRIBUTE)) {
      step.emit(new ControllerEffect.UpdateAttribute(step.self(), ATTRIBUTE, Optional.empty()));
    }
  }

  static void escalated(StepContext step) {
    gone(step, "its resources did not stop in time");
  }

  static void gone(StepContext step, String reason) {
    step.set(step.state().withOrders(step.state().orders().gone()));
    step.emit(new ControllerEffect.LeaveCompleted(reason));
  }

  /**
   * The graph lets a node leave. The order is sent once the CIB records that its absence is
   * expected.
   */
  static void order(StepContext step, NodeName node) {
    if (waitsForItsTurn(step, node)) {
      return;
    }

    CibProposer.want(
        step,
        Purpose.SHUTDOWN,
        node,
        ImmutableList.of(NodeStates.mayGo(NodeIds.of(step, node), node)));
  }

  /**
   * Votes move only in a round of a bare majority, so nodes go one per round while others stay. The
   * departure of the first node ends this transition, and the next one lets the next node go.
   */
  private static boolean waitsForItsTurn(StepContext step, NodeName node) {
    ImmutableSortedSet<NodeName> members =
        step.state().dc().map(DcState::members).orElse(ImmutableSortedSet.of());
    return step.constants().handsOver()
        && members.stream().anyMatch(member -> !isAnnounced(step, member))
        && members.stream().anyMatch(member -> !member.equals(node) && isLetGo(step, member));
  }

  private static boolean isLetGo(StepContext step, NodeName node) {
    return step.state().proposals().holdsShutdownOf(node)
        || NodeStates.isExpectedDown(step.state().daemons().cib(), node);
  }

  /** Whether a node has announced that it leaves. */
  static boolean isAnnounced(StepContext step, NodeName node) {
    return step.state().daemons().attributes().stream()
        .anyMatch(all -> all.getOrDefault(node, ImmutableSortedMap.of()).containsKey(ATTRIBUTE));
  }

  static void notifyNode(StepContext step, NodeName node) {
    step.multicast(new ControllerMessage.ShutdownOrdered(step.state().seen(), node));
  }

  /** Handles the DC's order to leave. */
  static void ordered(StepContext step, NodeName sender, ControllerMessage.ShutdownOrdered order) {
    if (MemberOperations.mayOrder(step, sender, order.epoch(), order.to())
        && !VoteHandover.leave(step)) {
      gone(step, "all its resources have stopped");
    }
  }
}
