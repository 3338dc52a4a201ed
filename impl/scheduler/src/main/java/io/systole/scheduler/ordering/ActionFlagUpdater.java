package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies an {@code OrderingRelation} to two actions' flags, and records why they change. */
final class ActionFlagUpdater {

  private static final FlagPropagationFunction.Facts NO_FACTS =
      new FlagPropagationFunction.Facts(false, false, false);

  private final ActionGraph graph;
  private final Flags flags;
  private final ActionReasons reasons;

  ActionFlagUpdater(ActionGraph graph) {
    this.graph = graph;
    this.flags = graph.flags;
    this.reasons = graph.reasons;
  }

  void apply(OrderingRelation relation, Action first, Action then, int firstFlags, int thenFlags) {
    if (relation == OrderingRelation.ORDERED) {
      // A shortcut: most links are merely ORDERED, which changes no flag.
      return;
    }
    FlagPropagationFunction.Pair after =
        FlagPropagationFunction.apply(
            relation,
            new FlagPropagationFunction.Pair(flags.of(first), flags.of(then)),
            new FlagPropagationFunction.Worth(firstFlags, thenFlags),
            facts(relation, first, then));
    reasons.recordCleared(first, after.first(), then);
    reasons.recordCleared(then, after.then(), first);
    flags.put(first, after.first());
    flags.put(then, after.then());
  }

  private FlagPropagationFunction.Facts facts(
      OrderingRelation relation, Action first, Action then) {
    Resource resource = then.resource();
    return switch (relation) {
      case PROMOTED_THEN_IMPLIES_FIRST ->
          new FlagPropagationFunction.Facts(
              resource != null && graph.actions.assignment().role(resource) == Role.PROMOTED,
              false,
              false);
      case INTERMEDIATE_STOP ->
          new FlagPropagationFunction.Facts(false, managedHere(first.resource(), resource), false);
      case ASYMMETRIC ->
          new FlagPropagationFunction.Facts(
              false, false, resource != null && settled(resource, then));
      default -> NO_FACTS;
    };
  }

  private boolean managedHere(@Nullable Resource stopped, @Nullable Resource started) {
    return started != null && graph.actions.assignment().managed(started) && stopped == started;
  }

  /** Whether {@code then} starts a resource that runs already, or stops a stopped resource. */
  private boolean settled(Resource resource, Action then) {
    Role role = graph.greatestRole(resource);
    if (then.is(Task.STOP) && role == Role.STOPPED) {
      return true;
    }
    List<Node> running = resource.status().running();
    return then.is(Task.START)
        && role.atLeast(Role.STARTED)
        && running.size() == 1
        && running.get(0) == graph.actions.assignment().node(resource);
  }

  static boolean apart(@Nullable Node a, @Nullable Node b) {
    return a != null && b != null && a != b;
  }
}
