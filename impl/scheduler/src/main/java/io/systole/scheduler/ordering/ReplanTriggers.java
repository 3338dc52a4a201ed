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
   * Whether this stop lets an overdue {@code failure-timeout} take effect. The next plan may then
   * use the node again, or reconnect a remote node.
   */
  private boolean endsFailure(Action action) {
    return live.isOrder(action, Task.STOP)
        && requireNonNull(action.resource()).status().expiresAfterRecovery();
  }

  /** Whether the action probes a guest whose VM may not stop, because of unmanaged resources. */
  private boolean mayEndHold(Action action) {
    return action.isProbe()
        && live.isOrder(action)
        && Optional.ofNullable(action.node())
            .flatMap(Node::machine)
            .filter(machine -> machine.status().isHeld())
            .isPresent();
  }

  /** Whether the resource is the connection of an empty remote node, and has failed to start. */
  private boolean isOfSilentNode(String resource) {
    Node node = live.cluster.node(resource);
    return node != null && node.isSilent();
  }

  /** A guest's fencing erases its fail counts, which may let failed resources run there again. */
  private boolean hasFailures(Node guest) {
    return live.cluster.failCounts().anyOn(guest);
  }

  /**
   * Whether the node runs a resource that the plan does not stop. Actions that need this resource
   * stopped are missing from the plan. The node's fencing unblocks them, so the DC must plan again.
   */
  private boolean abandons(Node node) {
    return node.running().stream()
        .anyMatch(one -> live.of(one).noneMatch(step -> step.is(Task.STOP) && step.node() == node));
  }
}
