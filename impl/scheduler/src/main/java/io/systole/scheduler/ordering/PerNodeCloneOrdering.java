package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Orders two clones node by node: an instance waits only for its partner on the same node. */
final class PerNodeCloneOrdering {

  private final ActionGraph graph;
  private final ActionFlagPropagation propagation;

  /** The nodes, sorted by their number of resources. Used to pair an instance that has no node. */
  private final List<Node> emptiestFirst;

  PerNodeCloneOrdering(ActionGraph graph, ActionFlagPropagation propagation) {
    this.graph = graph;
    this.propagation = propagation;
    this.emptiestFirst =
        ImmutableList.sortedCopyOf(
            Comparator.comparingInt(graph.actions.assignment()::resourcesOn),
            graph.actions.cluster().nodes());
  }

  boolean applies(Action first, Action then) {
    Resource a = first.resource();
    Resource b = then.resource();
    return a != null && b != null && mayPair(a, b) && (goesDown(then) ? a : b).interleave();
  }

  /** Whether an ordering of the two resources, in either direction, applies per instance. */
  static boolean mayPair(Resource a, Resource b) {
    return a != b && collective(a) && collective(b) && (a.interleave() || b.interleave());
  }

  /** Whether each instance of {@code then} waits only for the local instance of {@code first}. */
  static boolean pairsStarts(Resource first, Resource then) {
    return mayPair(first, then) && then.interleave();
  }

  /**
   * Whether the links between two clones' instances can replace the link between the clones. False
   * if {@code first} has notifications, because they involve all its instances.
   */
  static boolean standsAlone(Resource first, Resource then, Task task) {
    return first != then
        && isOnePerNode(first)
        && isOnePerNode(then)
        && !first.notifies()
        && (task == Task.START ? then.interleave() : task == Task.STOP && first.interleave());
  }

  private static boolean isOnePerNode(Resource resource) {
    return resource.isClone() && resource.parent() == null && resource.cloneNodeMax() == 1;
  }

  private static boolean collective(Resource resource) {
    return resource.isClone() || resource.isBundle();
  }

  /** Picks a bundle's container if the awaited action is a stop, else the resource inside. */
  private static Resource waitedFor(Action first, Resource collective, Resource instance) {
    boolean ends = first.is(Task.STOP) || first.is(Task.STOPPED);
    return ends ? instance : content(collective, instance);
  }

  /** In a bundle, the inner resource is promoted and demoted; other actions are the container's. */
  private static Resource waiting(Action then, Resource collective, Resource instance) {
    return switch (then.task()) {
      case PROMOTE, PROMOTED, DEMOTE, DEMOTED -> content(collective, instance);
      default -> instance;
    };
  }

  private static Resource content(Resource collective, Resource instance) {
    for (BundleReplica replica : collective.replicas()) {
      Resource content = replica.instance();
      if (replica.container() == instance && content != null) {
        return content;
      }
    }
    return instance;
  }

  private static boolean goesDown(Action action) {
    return action.is(Task.STOP) || action.is(Task.DEMOTE);
  }

  private static boolean hasGoneDown(Action action) {
    Task task = CollectiveActions.reportedTask(action);
    return task == Task.STOPPED || task == Task.DEMOTED;
  }

  void apply(OrderingRelation relation, ActionFlagPropagation.Pair pair, @Nullable Node node) {
    Resource a = pair.first().resource();
    Resource b = pair.then().resource();
    if (a == null || b == null) {
      return;
    }
    boolean now = hasGoneDown(pair.first());
    for (Resource instance : graph.actions.assignment().children(b)) {
      Resource match = compatible(instance, a, now);
      if (match == null) {
        boolean mandatory =
            relation == OrderingRelation.UNRUNNABLE_FIRST_BLOCKS
                || relation == OrderingRelation.FIRST_IMPLIES_THEN;
        if (!now && mandatory && location(instance) != null) {
          propagation.withdraw(instance);
        }
        continue;
      }
      Resource waitedFor = waitedFor(pair.first(), a, match);
      Resource waiting = waiting(pair.then(), b, instance);
      // A bundle's inner resource runs on a guest node, so look up its action without a node.
      Action first =
          graph.first(
              waitedFor,
              CollectiveActions.partTask(pair.first(), waitedFor),
              waitedFor == match ? node : null);
      Action then =
          graph.first(waiting, pair.then().operation(), waiting == instance ? node : null);
      if (first == null || then == null) {
        continue;
      }
      if (graph.link(first, then, pair.relations())) {
        propagation.enqueue(then);
      }
      ActionFlagPropagation.Pair inner =
          new ActionFlagPropagation.Pair(
              first, then, graph.flags.of(first), pair.thenFlags(), pair.link());
      propagation.applyTo(instance, relation, inner, node);
    }
  }

  @Nullable Resource compatible(Resource instance, Resource clone, boolean now) {
    Assignment assignment = graph.actions.assignment();
    Node node = now ? current(instance) : location(instance);
    if (node != null) {
      return on(node, clone, now);
    }
    for (Node each : emptiestFirst) {
      if (assignment.scores(instance).has(each.index())) {
        Resource found = on(each, clone, now);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  private @Nullable Resource on(Node node, Resource clone, boolean now) {
    for (Resource each : graph.actions.assignment().children(clone)) {
      Node place = now ? current(each) : location(each);
      if (place == node && !blocked(each)) {
        return each;
      }
    }
    return null;
  }

  /** The assigned node of a resource; null if it has none, or has been kept from running. */
  private @Nullable Node location(Resource resource) {
    if (resource.isPrimitive()) {
      return graph.withdrawn.contains(resource) ? null : graph.actions.assignment().node(resource);
    }
    for (Resource part : resource.children()) {
      Node node = location(part);
      if (node != null) {
        return node;
      }
    }
    return null;
  }

  private static boolean blocked(Resource resource) {
    return resource.status().blocked()
        || resource.children().stream().anyMatch(PerNodeCloneOrdering::blocked);
  }

  private static @Nullable Node current(Resource resource) {
    List<Node> running = resource.status().running();
    if (!running.isEmpty()) {
      return running.get(0);
    }
    for (Resource child : resource.instances()) {
      Node node = current(child);
      if (node != null) {
        return node;
      }
    }
    return null;
  }
}
