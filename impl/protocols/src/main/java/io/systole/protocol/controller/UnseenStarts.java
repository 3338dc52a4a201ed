package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.NodeState;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Keeps a resource from starting a second time while the CIB cannot show the first. A start is in
 * the CIB only when its node has reported its end, and that takes the node's executor and
 * controller.
 */
final class UnseenStarts {
  private static final ImmutableSet<String> ACTIVATING =
      ImmutableSet.of("start", "promote", "migrate_to", "migrate_from");

  /** Pacemaker's status and exit code of an operation that has not ended. */
  private static final String PENDING = "-1";

  private static final String RC_UNKNOWN = Integer.toString(OcfResult.PENDING);

  private static final String NO_RESULT = "the node has reported no result in time";

  private UnseenStarts() {}

  /** Whether the scheduler trusts the history of a node that cannot report. */
  static boolean arePossible(StepContext step) {
    return step.state().nodes().awaited().stream()
        .flatMap(node -> step.state().daemons().cib().nodeState(node).stream())
        .anyMatch(state -> new NodeState(state).hasController());
  }

  /** Whether an action has to wait until such a node is back or fenced. */
  static boolean forbid(StepContext step, GraphAction action) {
    return activated(action).isPresent() && arePossible(step);
  }

  /**
   * The DC stops waiting for an action that may still take effect. It is recorded as pending, so
   * that the resource counts as active there. It is no failure: it may only wait for its turn.
   */
  static void overdue(StepContext step, long transition, GraphAction action) {
    TransitionKey key =
        new TransitionKey(action.id(), transition, action.targetRc(), step.constants().uuid());
    Optional<Element> primitive = activated(action);
    if (primitive.isEmpty() || action.node().isEmpty() || !ActionResults.isAwaited(step, key)) {
      return;
    }
    NodeName node = action.node().get();
    String id = primitive.get().id();
    Element entry =
        Element.builder("lrm_rsc_op")
            .attribute("id", id + "_last_0")
            .attribute("operation_key", action.key())
            .attribute("operation", action.operation())
            .attribute("transition-key", key.toString())
            .attribute("transition-magic", PENDING + ":" + RC_UNKNOWN + ";" + key)
            .attribute("exit-reason", NO_RESULT)
            .attribute("on_node", node.value())
            .attribute("call-id", lastCall(step, node) + 1)
            .attribute("rc-code", RC_UNKNOWN)
            .attribute("op-status", PENDING)
            .attribute("interval", 0)
            .attribute("migrate_source", action.attribute("CRM_meta_migrate_source"))
            .attribute("migrate_target", action.attribute("CRM_meta_migrate_target"))
            .build();
    Element resource = HistoryEdits.resource(primitive.get()).child(entry).build();
    CibProposer.want(
        step,
        ProposalQueue.Purpose.UPKEEP,
        ImmutableList.of(HistoryEdits.add(NodeIds.of(step, node), node, resource)));
  }

  /** Whether {@link #overdue} wrote the entry. The order may never have arrived. */
  static boolean isPresumed(SeenResult pending) {
    return pending.operation().attribute("exit-reason", "").equals(NO_RESULT);
  }

  /** The resource that an action makes active. A fence device may be active twice. */
  private static Optional<Element> activated(GraphAction action) {
    return action
        .element()
        .child("primitive")
        .filter(primitive ->
            ACTIVATING.contains(action.operation())
                && !primitive.attribute("class", "").equals("stonith"));
  }

  static int lastCall(StepContext step, NodeName node) {
    return SeenResult.of(node, step.state().daemons().cib().nodeState(node)).stream()
        .mapToInt(result -> SeenResult.callOf(result.operation()))
        .max()
        .orElse(0);
  }
}
