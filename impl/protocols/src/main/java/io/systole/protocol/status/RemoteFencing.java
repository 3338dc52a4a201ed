package io.systole.protocol.status;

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
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerEvent.OperationDue.Fencing;
import io.systole.protocol.status.ProposalQueue.Purpose;
import io.systole.protocol.transition.ActionStatus;
import io.systole.protocol.transition.TransitionRun;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Reads and writes the fencing of remote and guest nodes. They come back without a new epoch, so
 * that one was fenced is kept in the CIB alone, until the next connection.
 */
final class RemoteFencing {

  private RemoteFencing() {}

  static boolean isRemote(StatusView view, NodeName node) {
    return !view.scope().settings().nodes().containsKey(node)
        && (state(view.cib(), node).filter(NodeState::isRemote).isPresent()
            || NodeDefinition.all(view.cib().configuration()).stream()
                .anyMatch(
                    known -> known.name().equals(node.value()) && known.kind() != NodeKind.MEMBER));
  }

  static boolean isFenced(Cib cib, NodeName node) {
    return state(cib, node).filter(NodeState::isFencedRemote).isPresent();
  }

  /** A remote node runs nothing any more. */
  static void record(StatusStep step, NodeName node) {
    String time = Long.toString(Math.max(1, step.state().cibAtSeconds()));
    Element state =
        RemoteNodeWriter.state(step, node).with("in_ccm", "false").with("node_fenced", time);
    step.propose(Purpose.UPKEEP, ImmutableList.of(RemoteNodeWriter.modify(state)));
    forget(step, node);
    step.emit(new StatusEffect.Plan(new PlannerEvent.RemoteFenced(node)));
  }

  /** All that is known of a node is void: it was fenced, or the machine of a guest has stopped. */
  static void forget(StatusStep step, NodeName node) {
    step.propose(Purpose.UPKEEP, ImmutableList.of(HistoryEdits.dropAll(step.idOf(node))));
    step.emit(new StatusEffect.PurgeAttributes(node));
    step.emit(new StatusEffect.UpdateLedger(new LedgerEvent.NodeFenced(node)));
  }

  /** The fencing of the remote node to which an action of the running plan would connect. */
  static Fencing before(StatusView view, GraphAction action) {
    Optional<NodeName> node =
        action
            .element()
            .child("primitive")
            .filter(_ -> action.operation().equals("start"))
            .flatMap(RemoteNodeWriter::nodeOf)
            .filter(remote -> !isFenced(view.cib(), remote));
    if (node.isEmpty()) {
      return Fencing.NONE;
    }
    TransitionRun run = view.scope().transition().run().orElseThrow();
    Optional<GraphAction> planned =
        run.graph().actions().values().stream()
            .filter(
                one -> one.kind() != ActionKind.PSEUDO && one.fences() && one.node().equals(node))
            .findFirst();
    if (planned.filter(one -> run.status().get(one.id()) == ActionStatus.CONFIRMED).isPresent()) {
      return Fencing.UNRECORDED;
    }
    return planned.isPresent() || view.scope().nodes().dcRound().orElseThrow().isFencing(node.get())
        ? Fencing.UNDER_WAY
        : Fencing.NONE;
  }

  /**
   * Whether a lost remote node is certain to hold nothing. Its host has reported the loss itself,
   * the node has no claim and is about to get none, and each resource was probed there.
   */
  static boolean isEmpty(StatusView view, NodeName node) {
    Cib cib = view.cib();
    boolean reported =
        cib.nodeState(node)
            .flatMap(known -> known.attribute(RemoteNodeWriter.HOST))
            .filter(NodeName::isValid)
            .map(NodeName::new)
            .filter(view.scope().nodes().dcRound().orElseThrow().members()::contains)
            .flatMap(host -> SeenResult.resource(cib.nodeState(host), node.value()))
            .filter(RemoteFencing::hasFailedMonitor)
            .isPresent();
    boolean changing =
        view.scope().ledger().entries().values().stream()
            .map(Intent::call)
            .anyMatch(call -> call.changesRole() && call.node().equals(node));
    return reported
        && !changing
        && !new ClaimReader(view).areOn(node)
        && StoppedResources.areAllOn(cib, node);
  }

  private static boolean hasFailedMonitor(Element connection) {
    return connection.children().stream()
        .anyMatch(entry ->
            SeenResult.isFailureEntry(entry) && !entry.attribute("interval", "0").equals("0"));
  }

  private static Optional<NodeState> state(Cib cib, NodeName node) {
    return cib.nodeState(node).map(NodeState::new);
  }
}
