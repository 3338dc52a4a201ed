package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.resources.RemoteConnections;
import io.systole.xml.Element;
import java.util.stream.Stream;

/**
 * Lets the operations end that an earlier round has ordered. The scheduler takes a pending stop,
 * promotion or demotion for done, so its plan would begin what has to follow them. The executor
 * ends each by its timeout, and that result causes a new plan.
 */
final class EarlierOrders {

  private EarlierOrders() {}

  /** The part of a new plan that may run. Fencings do not wait: an agent may be waiting for one. */
  static TransitionGraph allowed(StepContext step, DcState dc, TransitionGraph plan) {
    return running(step.state(), dc).anyMatch(operation -> isAwaited(step, operation))
        ? plan.onlyFencings()
        : plan;
  }

  static boolean exist(ControllerState state, DcState dc) {
    return running(state, dc).findAny().isPresent();
  }

  /** A plan repeats a pending start and keeps its orderings, so a recovery need not wait. */
  private static boolean isAwaited(StepContext step, String operation) {
    return switch (operation) {
      case "stop", "promote", "demote" -> true;
      case "start" -> !hasLostANode(step);
      default -> false;
    };
  }

  private static boolean hasLostANode(StepContext step) {
    NodeTracker nodes = step.state().nodes();
    return nodes.fencings().keySet().stream().anyMatch(nodes::isFenced)
        || step.state()
            .join()
            .view()
            .filter(view -> DcLifecycle.anyToFence(step, view))
            .isPresent();
  }

  /** The operations that the members' executors have reported as pending. */
  private static Stream<String> running(ControllerState state, DcState dc) {
    return dc.members().stream()
        .flatMap(node ->
            SeenResult.resources(state.daemons().cib().nodeState(node)).values().stream()
                .filter(EarlierOrders::isService)
                .flatMap(history ->
                    history.children().stream()
                        .map(entry -> new SeenResult(node, history.id(), entry))))
        .filter(result -> result.isPending() && !UnseenStarts.isPresumed(result))
        .map(SeenResult::name);
  }

  /** The start of a device or a connection takes its whole timeout if the other end is off. */
  private static boolean isService(Element history) {
    return !history.attribute("class", "").equals("stonith")
        && !RemoteConnections.isConnection(history);
  }
}
