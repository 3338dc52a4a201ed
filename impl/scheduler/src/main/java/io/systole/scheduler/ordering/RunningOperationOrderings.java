package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.graph.Traverser;
import io.systole.cib.options.ResourceOption;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes planned actions wait for the running operations that they are ordered after. The earlier
 * phases cannot add these waits, because they treat a running operation as done.
 */
final class RunningOperationOrderings {
  private static final ImmutableSet<Task> LEAVING =
      ImmutableSet.of(Task.DEMOTE, Task.STOP, Task.MIGRATE_TO);

  private final LivePlanActions live;

  private final Supplier<ListMultimap<Object, Ordering>> orderings = Suppliers.memoize(this::index);

  private final ListMultimap<Node, Begun> stops =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final ListMultimap<Node, Action> onRemoteNodes =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final ListMultimap<Node, Action> ofAccess =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  /**
   * A running operation that the plan treats as done.
   *
   * @param end the action that completes when the operation has ended
   */
  record Begun(Resource resource, Task task, Node node, Action end) {}

  RunningOperationOrderings(LivePlanActions live) {
    this.live = live;
  }

  /** Makes all actions that depend on a running operation wait for it. */
  void add(Begun begun) {
    byOrders(begun, _ -> true);
    inGroup(begun);
    inOrderedClone(begun);
    besideOrders(begun);
    if (!live.assignment().managed(begun.resource) && begun.task != Task.NOTIFY) {
      keepBases(begun);
    }
  }

  /** While an operation runs, delays the stops and demotions of the resources that it needs. */
  void keepBases(Begun begun) {
    for (Task task : List.of(Task.DEMOTE, Task.STOP)) {
      Begun exit = new Begun(begun.resource, task, begun.node, begun.end);
      byOrders(exit, ordering -> takesBaseAway(begun.resource, ordering.then()));
      inGroup(exit);
    }
  }

  private static boolean takesBaseAway(Resource dependent, Ordering.End then) {
    Resource base = then.resource();
    return base != null && base.top() != dependent.top() && LEAVING.contains(then.task());
  }

  /**
   * Makes actions wait for a running migration as they would for the resource's start or stop. This
   * extends along chains: if B starts after A and both migrate, B's dependents also wait for A.
   */
  void addMigrated(Begun begun) {
    Iterable<Resource> firsts =
        begun.task == Task.START
            ? Traverser.forGraph(this::migratingAfter).breadthFirst(begun.resource)
            : List.of(begun.resource);
    for (Resource first : firsts) {
      Begun its = new Begun(first, begun.task, begun.node, begun.end);
      byOrders(
          its,
          ordering ->
              !Ordering.has(ordering.flags(), OrderingRelation.IF_FIRST_UNMIGRATABLE)
                  && !isOfOwnGroup(its, ordering));
    }
    besideOrders(begun);
  }

  /** The dependents that may be migrating too. A migrating resource has no planned start. */
  private List<Resource> migratingAfter(Resource first) {
    return after(first).stream()
        .filter(ordering -> ordering.first().task() == Task.START)
        .filter(ordering -> ordering.then().task() == Task.START)
        .flatMap(ordering -> Stream.ofNullable(ordering.then().resource()))
        .filter(then -> then.isPrimitive() && then.allowsMigration())
        .filter(then -> !live.ordered.isPlanned(then, Task.START))
        .toList();
  }

  private static boolean isOfOwnGroup(Begun begun, Ordering ordering) {
    Resource then = ordering.then().resource();
    return then != null
        && then.isGroup()
        && then == ordering.first().resource()
        && begun.resource.isWithin(then);
  }

  private void besideOrders(Begun begun) {
    ofResource(begun);
    if (begun.task != Task.NOTIFY && !begun.task.reloads()) {
      accessedNodes(begun.resource).forEach(node -> ofAccess.put(node, begun.end));
    }
    if (begun.task == Task.STOP) {
      stops.put(begun.node, begun);
    }
    uses(begun.node, begun.end);
  }

  /** If the node is remote, keeps it connected until the given action has completed. */
  void uses(Node node, Action end) {
    if (!node.isMember()) {
      onRemoteNodes.put(node, end);
    }
  }

  /**
   * Makes actions wait for running stops that free capacity, and for running operations on their
   * remote node's connection. Call this after adding all running operations.
   */
  void conclude() {
    new CapacityOrderings(live).hold(stops);
    for (Action action : live.all(one -> ofAccess.containsKey(one.node()))) {
      Node node = requireNonNull(action.node());
      // Wait for operations on the node's connection or VM. Only a remote node's fencing need not
      // wait, because a fence device works without the connection.
      if (node.isGuest() || !action.is(Task.FENCE)) {
        live.hold(ofAccess.get(node), Stream.of(action));
      }
    }
    onRemoteNodes.asMap().forEach(this::keepConnected);
  }

  private void ofResource(Begun begun) {
    // The resource's actions on this node wait, except notifications that call no agent.
    live.order(
        begun.end,
        live.of(begun.resource.nameOnNodes(), begun.node)
            .filter(one -> live.isOrder(one) || !one.is(Task.NOTIFY)));
    if (!begun.resource.anonymousInstance()) {
      live.order(
          begun.end,
          live.of(begun.resource)
              .filter(one ->
                  one.task().activates()
                      || (one.is(Task.STOP) && begun.task == Task.DEMOTE)
                      || (one.takesDown() && begun.task.reloads())));
    }
  }

  /** Delays the actions that are ordered after this operation, or after its group or clone. */
  void byOrders(Begun begun, Predicate<Ordering> counts) {
    for (Resource first = begun.resource; first != null; first = first.parent()) {
      for (Ordering ordering : orderings.get().get(first)) {
        if (comesAfter(begun, first, ordering) && counts.test(ordering)) {
          follow(begun, ordering);
        }
      }
    }
  }

  /**
   * Whether the ordering makes another action wait for a running operation. An ordering from a
   * group or clone to its own members does not count.
   */
  private static boolean comesAfter(Begun begun, Resource first, Ordering ordering) {
    Task task = ordering.first().task();
    Resource then = ordering.then().resource();
    return task == begun.task
        ? then == null || !then.isWithin(first)
        : task == CollectiveActions.completion(begun.task);
  }

  private void follow(Begun begun, Ordering ordering) {
    Ordering.End then = ordering.then();
    Action known = then.action();
    Stream<Action> found =
        known != null
            ? Stream.of(known).filter(live.ordered.inputs()::inGraph)
            : live.within(requireNonNull(then.resource()))
                .filter(one ->
                    one.operation().equals(then.operation())
                        && (one.resource() == then.resource() || changesRole(then.task())));
    boolean local = holdsOnOneNode(ordering);
    live.order(begun.end, found.filter(one -> !local || one.node() == begun.node));
    if (known != null && known.pseudo() && known.resource() == null) {
      orderings.get().get(known).forEach(next -> follow(begun, next));
    }
  }

  private static boolean changesRole(Task task) {
    return task.bringsUp() || task.takesDown();
  }

  private static boolean holdsOnOneNode(Ordering ordering) {
    Resource first = ordering.first().resource();
    Resource then = ordering.then().resource();
    if (first != null
        && then != null
        && ordering.first().operation().equals(ordering.then().operation())
        && PerNodeCloneOrdering.standsAlone(first, then, ordering.then().task())
        && !Ordering.has(ordering.flags(), OrderingRelation.SERIALIZE)) {
      return true;
    }
    // A negative colocation orders one resource's stop before the other's start on the same node.
    // Groups and clones act through pseudo-actions without a node, so they wait on all nodes.
    boolean ofPrimitives =
        (first == null || first.isPrimitive()) && (then == null || then.isPrimitive());
    return Ordering.has(ordering.flags(), OrderingRelation.IF_ON_SAME_NODE)
        || (ofPrimitives
            && Ordering.has(ordering.flags(), OrderingRelation.IF_REQUIRED_ON_SAME_NODE));
  }

  /** Finds the other services that are ordered after this primitive, and returns their actions. */
  Stream<Action> dependents(Resource primitive) {
    return Stream.iterate(primitive, Objects::nonNull, Resource::parent)
        .flatMap(first -> after(first).stream())
        .filter(LostResourceOrderings::restarts)
        .flatMap(ordering -> Stream.ofNullable(ordering.then().resource()))
        .filter(then -> then.outermost() != primitive.outermost())
        .flatMap(live::within);
  }

  List<Ordering> after(Resource first) {
    return orderings.get().get(first);
  }

  /**
   * Indexes the orderings by the resource or pseudo-action that comes first. A {@code SERIALIZE}
   * ordering counts in both directions. Orderings that wait for free capacity are left out.
   */
  private ListMultimap<Object, Ordering> index() {
    ListMultimap<Object, Ordering> index =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    for (Ordering ordering : live.orderings()) {
      Action point = ordering.first().action();
      if (Ordering.has(ordering.flags(), OrderingRelation.IF_ON_SAME_NODE_OR_TARGET)) {
        continue;
      }
      if (point == null) {
        index.put(requireNonNull(ordering.first().resource()), ordering);
      } else if (point.pseudo() && point.resource() == null) {
        index.put(point, ordering);
      }
      Resource then = ordering.then().resource();
      if (then != null && Ordering.has(ordering.flags(), OrderingRelation.SERIALIZE)) {
        index.put(
            then,
            new Ordering(
                /* first= */ ordering.then(), /* then= */ ordering.first(), ordering.flags()));
      }
    }
    return index;
  }

  /** While a group member is stopping, delays the actions of the members listed before it. */
  private void inGroup(Begun begun) {
    Resource group = begun.resource.parent();
    if (begun.task == Task.STOP
        && group != null
        && group.isGroup()
        && group.metaIs(ResourceOption.ORDERED, true)) {
      live.order(
          begun.end,
          group.children().stream()
              .takeWhile(member -> member != begun.resource)
              .flatMap(member ->
                  member.anonymousInstance()
                      ? live.of(member.nameOnNodes(), begun.node)
                      : live.of(member))
              .filter(one -> one.is(Task.STOP) || one.is(Task.START) || one.is(Task.MIGRATE_TO)));
    }
  }

  /**
   * In an ordered clone, makes all operations with the same task wait for the running one. All must
   * wait because the instance numbers may change between plans.
   */
  private void inOrderedClone(Begun begun) {
    Resource clone = begun.resource.top();
    if (clone.isClone() && clone.ordered() && changesRole(begun.task)) {
      live.order(begun.end, live.within(clone).filter(one -> live.isOrder(one, begun.task)));
    }
  }

  private Stream<Node> accessedNodes(Resource resource) {
    return Stream.concat(Stream.of(resource), resource.contents().stream())
        .filter(Resource::isConnection)
        .flatMap(connection -> Stream.ofNullable(live.cluster.node(connection.id())));
  }

  private void keepConnected(Node node, Collection<Action> ends) {
    Resource connection = node.connection();
    Stream.concat(Stream.ofNullable(connection), node.machine().stream())
        .flatMap(live::of)
        .filter(
            one -> one.is(Task.STOP) || (one.is(Task.MIGRATE_TO) && one.resource() == connection))
        .forEach(one -> live.order(ends.stream(), one));
  }
}
