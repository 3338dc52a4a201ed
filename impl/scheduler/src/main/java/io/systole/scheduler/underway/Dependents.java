package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.history.Intent;
import io.systole.cib.options.ResourceOption;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Order;
import io.systole.scheduler.preferences.Relation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lets the actions of a plan wait that depend on an operation which the plan takes for done. They
 * are those that would follow it if it were part of the plan.
 */
final class Dependents {
  private static final ImmutableMap<String, String> COMPLETION =
      ImmutableMap.of(
          "start", "running", "stop", "stopped", "promote", "promoted", "demote", "demoted");

  private final GraphDraft graph;

  /** By the resource or the point that comes first. */
  private final Supplier<ListMultimap<Object, Order>> orders = Suppliers.memoize(this::index);

  private final ListMultimap<Node, Begun> stops =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final ListMultimap<Node, Vertex> onRemoteNodes =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final ListMultimap<Node, Vertex> ofAccess =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  /**
   * An operation that the plan takes for done.
   *
   * @param end is passed when that has become true
   */
  record Begun(Resource resource, String task, Node node, Vertex end) {}

  Dependents(GraphDraft graph) {
    this.graph = graph;
  }

  /** Lets all wait that depends on an operation. */
  void add(Begun begun) {
    byOrders(begun, _ -> true);
    inGroup(begun);
    inOrderedClone(begun);
    besideOrders(begun);
  }

  /**
   * The same for the start or stop that a migration stands for. Its dependents may migrate, too.
   */
  void addMigrated(Begun begun) {
    byOrders(
        begun,
        order ->
            !Order.has(order.flags(), Relation.IF_FIRST_UNMIGRATABLE)
                && !isOfOwnCollective(begun, order));
    besideOrders(begun);
  }

  private static boolean isOfOwnCollective(Begun begun, Order order) {
    Resource then = order.then().resource();
    return then != null && then == order.first().resource() && begun.resource.isWithin(then);
  }

  /** The point that follows a task of a collective, such as {@code running} for {@code start}. */
  static String completion(String task) {
    return requireNonNull(COMPLETION.get(task));
  }

  private void besideOrders(Begun begun) {
    ofResource(begun);
    if (!begun.task.equals("notify") && !begun.task.startsWith("reload")) {
      accessedNodes(begun.resource).forEach(node -> ofAccess.put(node, begun.end));
    }
    if (begun.task.equals("stop")) {
      stops.put(begun.node, begun);
    }
    uses(begun.node, begun.end);
  }

  /** A remote node stays connected until {@code end}. */
  void uses(Node node, Vertex end) {
    if (!node.isMember()) {
      onRemoteNodes.put(node, end);
    }
  }

  /** Adds the waits that follow from all operations together. */
  void conclude() {
    UsedCapacity.hold(graph, stops);
    for (Vertex vertex : ofAccess.isEmpty() ? List.<Vertex>of() : graph.all()) {
      Node node = vertex.node();
      // A device fences a remote node whatever becomes of its connection.
      if (node != null && (node.isGuest() || !vertex.is("stonith"))) {
        ofAccess.get(node).forEach(vertex::waitFor);
      }
    }
    onRemoteNodes.asMap().forEach(this::keepConnected);
  }

  private void ofResource(Begun begun) {
    graph.of(begun.resource.nameOnNodes(), begun.node).stream()
        // A notification that is skipped needs no agent.
        .filter(one -> one.isOrder() || !one.is("notify"))
        .forEach(one -> one.waitFor(begun.end));
    if (!begun.resource.anonymousInstance()) {
      graph.of(begun.resource).stream()
          .filter(one ->
              Intent.Call.ACTIVATING.contains(one.task())
                  || (one.is("stop") && begun.task.equals("demote")))
          .forEach(one -> one.waitFor(begun.end));
    }
  }

  /** Follows the orderings of the resource and of the collectives that contain it. */
  void byOrders(Begun begun, Predicate<Order> counts) {
    for (Resource first = begun.resource; first != null; first = first.parent()) {
      for (Order order : orders.get().get(first)) {
        if (comesAfter(begun, first, order) && counts.test(order)) {
          follow(begun, order);
        }
      }
    }
  }

  /** The start of a collective stands for its end, unless it is ordered before its own parts. */
  private static boolean comesAfter(Begun begun, Resource first, Order order) {
    String task = order.first().task();
    Resource then = order.then().resource();
    return task.equals(begun.task)
        ? then == null || !then.isWithin(first)
        : task.equals(COMPLETION.get(begun.task));
  }

  private void follow(Begun begun, Order order) {
    Order.End then = order.then();
    Action known = then.action();
    Stream<Vertex> found =
        known != null
            ? graph.of(known).stream()
            : graph
                .within(requireNonNull(then.resource()))
                .filter(one ->
                    one.is(then.task())
                        && (one.resource() == then.resource()
                            || COMPLETION.containsKey(then.task())));
    boolean local = holdsOnOneNode(order);
    found.filter(one -> !local || one.node() == begun.node).forEach(one -> one.waitFor(begun.end));
    if (known != null && known.pseudo() && known.resource() == null) {
      orders.get().get(known).forEach(next -> follow(begun, next));
    }
  }

  private static boolean holdsOnOneNode(Order order) {
    Resource first = order.first().resource();
    Resource then = order.then().resource();
    if (first != null && then != null && first != then && first.isClone() && then.isClone()) {
      boolean down =
          order.first().task().startsWith("stop") || order.first().task().startsWith("demote");
      if ((down ? first : then).interleave() && !Order.has(order.flags(), Relation.SERIALIZE)) {
        return true;
      }
    }
    // The points of a collective have no node, so a negative colocation orders it as a whole.
    boolean ofPrimitives =
        (first == null || first.isPrimitive()) && (then == null || then.isPrimitive());
    return Order.has(order.flags(), Relation.IF_ON_SAME_NODE)
        || (ofPrimitives && Order.has(order.flags(), Relation.IF_REQUIRED_ON_SAME_NODE));
  }

  /** The orderings that come after a resource. */
  List<Order> after(Resource first) {
    return orders.get().get(first);
  }

  /** Capacity has a rule of its own. Of two serialized actions either may have begun first. */
  private ListMultimap<Object, Order> index() {
    ListMultimap<Object, Order> index = MultimapBuilder.linkedHashKeys().arrayListValues().build();
    for (Order order : graph.plan().ordered().actions().orders()) {
      Action point = order.first().action();
      if (Order.has(order.flags(), Relation.IF_ON_SAME_NODE_OR_TARGET)) {
        continue;
      }
      if (point == null) {
        index.put(requireNonNull(order.first().resource()), order);
      } else if (point.pseudo() && point.resource() == null) {
        index.put(point, order);
      }
      Resource then = order.then().resource();
      if (then != null && Order.has(order.flags(), Relation.SERIALIZE)) {
        index.put(
            then, new Order(/* first= */ order.then(), /* then= */ order.first(), order.flags()));
      }
    }
    return index;
  }

  /**
   * The members before one that stops wait for it, also across members that are stopped already.
   */
  private void inGroup(Begun begun) {
    Resource group = begun.resource.parent();
    if (begun.task.equals("stop")
        && group != null
        && group.isGroup()
        && group.metaIs(ResourceOption.ORDERED, true)) {
      group.children().stream()
          .takeWhile(member -> member != begun.resource)
          .flatMap(member ->
              (member.anonymousInstance()
                      ? graph.of(member.nameOnNodes(), begun.node)
                      : graph.of(member))
                  .stream())
          .filter(one -> one.is("stop") || one.is("start"))
          .forEach(one -> one.waitFor(begun.end));
    }
  }

  /** The numbers of anonymous instances change between plans, so each operation holds all. */
  private void inOrderedClone(Begun begun) {
    Resource clone = begun.resource.top();
    if (clone.isClone()
        && clone.metaIs(ResourceOption.ORDERED, false)
        && COMPLETION.containsKey(begun.task)) {
      graph
          .within(clone)
          .filter(one -> one.isOrder() && one.is(begun.task))
          .forEach(one -> one.waitFor(begun.end));
    }
  }

  /** The nodes that a resource connects to or runs. */
  private Stream<Node> accessedNodes(Resource resource) {
    return Stream.concat(Stream.of(resource), resource.contents().stream())
        .filter(Resource::isConnection)
        .flatMap(connection -> Stream.ofNullable(graph.plan().cluster().node(connection.id())));
  }

  private void keepConnected(Node node, Collection<Vertex> ends) {
    Resource connection = node.connection();
    if (connection != null) {
      Stream.concat(Stream.of(connection), Stream.ofNullable(connection.container()))
          .flatMap(access -> graph.of(access).stream())
          .filter(one -> one.is("stop") || (one.is("migrate_to") && one.resource() == connection))
          .forEach(one -> ends.forEach(one::waitFor));
    }
  }
}
