package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Optional;

/** Makes the DC plan again after each action that changes a fact on which the plan rests. */
record ReplanTriggers(LivePlanActions live) {

  void add() {
    live.all(one -> leavesNoCopy(one) || mayEndHold(one) || endsFailure(one))
        .forEach(live::replanAfter);
    live.all(one ->
            live.isOrder(one, Task.START) && isOfSilentNode(requireNonNull(one.resource()).id()))
        .forEach(live::replanAfter);
    live.underWay.entries().stream()
        .filter(one -> one.call().is(Task.START) && live.underWay.runs(one))
        .filter(one -> isOfSilentNode(one.call().resource()))
        .forEach(one -> live.replanAfter(live.ledger.begun(one)));
    for (Action fencing : live.all(Action::isFencing)) {
      Node node = requireNonNull(fencing.node());
      if ((live.ordered.pseudo(fencing) ? hasFailures(node) : abandons(node))
          && NodeName.isValid(node.name())) {
        live.ledger.replan(new NodeName(node.name()), "node_fenced_0", List.of(fencing));
      }
    }
  }

  /**
   * Whether the action stops a resource that is active on several nodes and has {@code
   * multiple-active=stop_only}. This plan stops all copies, so a new plan must start one again.
   */
  private boolean leavesNoCopy(Action action) {
    Resource resource = action.resource();
    return resource != null
        && live.isOrder(action, Task.STOP)
        && resource.multipleActive() == Resource.MultipleActive.STOP_ONLY
        && resource.status().running().size() > 1;
  }

  /**
   * Whether the action stops a failed resource whose {@code failure-timeout} has passed. A failure
   * expires only after that stop. The next plan may then use the node again, or reconnect it.
   */
  private boolean endsFailure(Action action) {
    return live.isOrder(action, Task.STOP)
        && requireNonNull(action.resource()).status().expiresAfterRecovery();
  }

  /** Whether a guest's probe may show that the guest's VM need not be kept running any more. */
  private boolean mayEndHold(Action action) {
    return action.isProbe()
        && live.isOrder(action)
        && Optional.ofNullable(action.node())
            .flatMap(Node::machine)
            .filter(machine -> machine.status().isHeld())
            .isPresent();
  }

  /** Whether the resource connects a remote node that runs nothing and has failed to connect. */
  private boolean isOfSilentNode(String resource) {
    Node node = live.cluster.node(resource);
    return node != null && node.isSilent();
  }

  /** A guest's fencing erases its fail counts, which may let failed resources run there again. */
  private boolean hasFailures(Node guest) {
    return live.cluster.failCounts().anyOn(guest);
  }

  /**
   * Whether the node runs a resource for which the plan has no stop. Actions that need the resource
   * stopped are then left out of the plan. Fencing the node ends the resource, so a new plan can
   * include those actions.
   */
  private boolean abandons(Node node) {
    return node.running().stream()
        .anyMatch(one -> live.of(one).noneMatch(step -> step.is(Task.STOP) && step.node() == node));
  }
}
