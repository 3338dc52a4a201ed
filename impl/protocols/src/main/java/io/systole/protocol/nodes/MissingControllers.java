package io.systole.protocol.nodes;

import com.google.common.collect.Sets;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Gives a missing controller time to come back. Only a confirmed join stops the timer, so a
 * controller that comes and goes can't postpone its node's fencing. Every controller runs the
 * timer, because any controller may be the DC when the timer fires.
 */
final class MissingControllers {

  private final NodeName self;

  MissingControllers(NodeName self) {
    this.self = self;
  }

  /** Starts a timer for each missing controller now, because the round may never complete. */
  void viewChanged(Draft<NodesState, NodesEffect> draft, NodesEvent.ViewChanged changed) {
    update(draft, changed.view(), changed.expected(), changed.expected().up());
  }

  /** Treats a controller that came back but failed to join as if its time to return had run out. */
  void roundCompleted(
      Draft<NodesState, NodesEffect> draft, View view, ExpectedNodeStates expected) {
    update(draft, view, expected, view.nodes());
    for (NodeName node : Sets.intersection(draft.state().tracker().awaited(), view.members())) {
      draft.emit(new NodesEffect.CancelReturnLimit(node));
      draft.set(draft.state().with(draft.state().tracker().givingUp(node)));
    }
  }

  /** Starts a timer for each missing controller, except on fenced nodes, which run nothing. */
  private void update(
      Draft<NodesState, NodesEffect> draft,
      View view,
      ExpectedNodeStates expected,
      Set<NodeName> awaitable) {
    NodeTracker before = draft.state().tracker();
    Predicate<NodeName> mayReturn =
        node ->
            view.nodes().contains(node)
                && !node.equals(self)
                && !expected.down().contains(node)
                && !before.isFenced(node);
    keepOnly(draft, mayReturn);
    for (NodeName node : Sets.difference(view.nodes(), view.members())) {
      if (mayReturn.test(node) && awaitable.contains(node) && !before.isMissing(node)) {
        draft.emit(new NodesEffect.StartReturnLimit(node));
        draft.set(draft.state().with(draft.state().tracker().awaiting(node)));
      }
    }
  }

  static void forget(Draft<NodesState, NodesEffect> draft, NodeName node) {
    keepOnly(draft, other -> !other.equals(node));
  }

  static void fenced(Draft<NodesState, NodesEffect> draft, NodeName node) {
    forget(draft, node);
    if (isHeld(draft.state()) && draft.state().tracker().awaited().isEmpty()) {
      draft.emit(new NodesEffect.CancelHold());
      draft.set(draft.state().withDcRound(DcRound::released));
    }
  }

  static void holdPassed(Draft<NodesState, NodesEffect> draft) {
    if (isHeld(draft.state())) {
      draft.set(draft.state().withDcRound(DcRound::released));
    } else {
      draft.refuse(NodesRefusal.TIMER_OVER);
    }
  }

  static void giveUp(Draft<NodesState, NodesEffect> draft, NodeName node) {
    NodesState state = draft.state();
    if (!state.tracker().awaited().contains(node)) {
      draft.refuse(NodesRefusal.TIMER_OVER);
      return;
    }
    draft.set(state.with(state.tracker().givingUp(node)));
    if (state.dcRound().isPresent()) {
      draft.emit(new NodesEffect.RecordWithoutController(node));
      draft.emit(new NodesEffect.WantPlan("the controller of " + node + " did not come back"));
    }
  }

  private static boolean isHeld(NodesState state) {
    return state.dcRound().filter(DcRound::held).isPresent();
  }

  private static void keepOnly(Draft<NodesState, NodesEffect> draft, Predicate<NodeName> missing) {
    NodeTracker tracker = draft.state().tracker();
    for (NodeName node : tracker.awaited()) {
      if (!missing.test(node)) {
        draft.emit(new NodesEffect.CancelReturnLimit(node));
      }
    }
    draft.set(draft.state().with(tracker.missingOnly(missing)));
  }
}
