package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.graph.ActionKind;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.history.Intent;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.transition.ActionStatus;
import io.systole.protocol.transition.TransitionRun;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The fencing of remote and guest nodes. They come back without a new epoch, so that one was fenced
 * is kept in the CIB alone, until the next connection.
 */
final class RemoteFencing {
  private RemoteFencing() {}

  static boolean isRemote(StepContext step, NodeName node) {
    return !step.constants().nodes().containsKey(node)
        && (state(step, node).filter(NodeState::isRemote).isPresent()
            || NodeDefinition.all(step.state().daemons().cib().configuration()).stream()
                .anyMatch(
                    known -> known.name().equals(node.value()) && known.kind() != NodeKind.MEMBER));
  }

  static boolean isFenced(StepContext step, NodeName node) {
    return state(step, node).filter(NodeState::isFencedRemote).isPresent();
  }

  /**
   * A remote node runs nothing any more. Only the DC that was in office at the request records it.
   */
  static void succeeded(StepContext step, NodeName node, long asOf) {
    if (step.state().dc().filter(dc -> dc.epoch().number() == asOf).isPresent()) {
      String time = Long.toString(Math.max(1, step.state().daemons().cibAtSeconds()));
      Element state =
          RemoteNodeWriter.state(step, node).with("in_ccm", "false").with("node_fenced", time);
      CibProposer.want(
          step, ProposalQueue.Purpose.UPKEEP, ImmutableList.of(RemoteNodeWriter.modify(state)));
      step.set(step.state().withNodes(step.state().nodes().withoutFailures(node)));
      forget(step, node);
      if (step.state().dc().filter(dc -> !dc.links().stalled().isEmpty()).isPresent()) {
        SchedulerRequests.want(step, node + " was fenced");
      }
    }
  }

  /** All that is known of a node is void: it was fenced, or the machine of a guest has stopped. */
  static void forget(StepContext step, NodeName node) {
    CibProposer.want(
        step,
        ProposalQueue.Purpose.UPKEEP,
        ImmutableList.of(HistoryEdits.dropAll(NodeIds.of(step, node))));
    step.emit(new ControllerEffect.PurgeAttributes(node));
    step.stepLedger(new LedgerEvent.NodeFenced(node));
  }

  /**
   * Holds an action back that would connect before the CIB has the fencing, which would then mark a
   * working node. The plan after the fencing has it again.
   */
  static boolean holdsBack(StepContext step, GraphAction action) {
    Optional<NodeName> node =
        action
            .element()
            .child("primitive")
            .filter(_ -> action.operation().equals("start"))
            .flatMap(RemoteNodeWriter::nodeOf)
            .filter(remote -> !isFenced(step, remote));
    if (node.isEmpty()) {
      return false;
    }
    TransitionRun run = step.state().transition().run().orElseThrow();
    Optional<GraphAction> planned =
        run.graph().actions().values().stream()
            .filter(
                one -> one.kind() != ActionKind.PSEUDO && one.fences() && one.node().equals(node))
            .findFirst();
    if (planned.filter(one -> run.status().get(one.id()) == ActionStatus.CONFIRMED).isPresent()) {
      SchedulerRequests.want(step, node.get() + " was fenced");
      return true;
    }
    if (planned.isEmpty()
        && !FencingEffectHandler.isBeingFenced(step.state().dc().orElseThrow(), node.get())) {
      return false;
    }
    SchedulerRequests.stall(step, action);
    return true;
  }

  /**
   * Whether a lost remote node is certain to hold nothing. Its host has reported the loss itself,
   * so no start is unknown, and each resource was last seen stopped there.
   */
  static boolean isEmpty(StepContext step, DcState dc, NodeName node) {
    Cib cib = step.state().daemons().cib();
    Optional<Element> state = cib.nodeState(node);
    boolean reported =
        state
            .flatMap(known -> known.attribute(RemoteNodeWriter.HOST))
            .filter(NodeName::isValid)
            .map(NodeName::new)
            .filter(dc.members()::contains)
            .flatMap(host -> SeenResult.resource(cib.nodeState(host), node.value()))
            .filter(RemoteFencing::hasFailedMonitor)
            .isPresent();
    boolean changing =
        dc.ledger().entries().values().stream()
            .map(Intent::call)
            .anyMatch(call -> call.changesRole() && call.node().equals(node));
    return reported && !changing && StoppedResources.areAllOn(cib, node);
  }

  private static boolean hasFailedMonitor(Element connection) {
    return connection.children().stream()
        .anyMatch(entry ->
            SeenResult.isFailureEntry(entry) && !entry.attribute("interval", "0").equals("0"));
  }

  private static Optional<NodeState> state(StepContext step, NodeName node) {
    return step.state().daemons().cib().nodeState(node).map(NodeState::new);
  }
}
