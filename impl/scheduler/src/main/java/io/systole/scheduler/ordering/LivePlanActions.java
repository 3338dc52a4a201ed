package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.values.Score;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import io.systole.scheduler.underway.LedgerNameResolver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The actions that a live plan will run, indexed by resource and node. Their flags are final: an
 * action or ordering added through this class makes no other action required or unrunnable.
 */
final class LivePlanActions {

  final OrderedActions ordered;
  final ClusterState cluster;
  final LedgerEntriesForPlanning underWay;
  final LedgerNameResolver subjects;
  final LedgerActions ledger = new LedgerActions(this);

  private final ActionGraph graph;
  private final List<Action> all = new ArrayList<>();

  /** Holds only the actions that existed when this object was created. */
  private final ListMultimap<Resource, Action> byResource =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  private final ListMultimap<Node, Action> byNode =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  LivePlanActions(OrderedActions ordered, ActionGraph graph, LedgerEntriesForPlanning underWay) {
    this.ordered = ordered;
    this.graph = graph;
    this.cluster = graph.actions.cluster();
    this.underWay = underWay;
    this.subjects = new LedgerNameResolver(cluster);
    for (Action action : Iterables.filter(graph.all(), ordered.inputs()::inGraph)) {
      all.add(action);
      Optional.ofNullable(action.resource()).ifPresent(one -> byResource.put(one, action));
      Optional.ofNullable(action.node()).ifPresent(node -> byNode.put(node, action));
    }
  }

  Assignment assignment() {
    return graph.actions.assignment();
  }

  Duties duties() {
    return graph.actions.preferences().duties();
  }

  List<Duty> dutiesOfPrimaries() {
    return graph.actions.preferences().dutiesOfPrimaries();
  }

  List<Ordering> orderings() {
    return graph.actions.orderings();
  }

  /** Whether resources have to give up their roles for lack of quorum. */
  boolean stopsForQuorum() {
    Options.NoQuorumPolicy policy = cluster.noQuorumPolicy();
    return !cluster.quorate()
        && policy != Options.NoQuorumPolicy.IGNORE
        && policy != Options.NoQuorumPolicy.FREEZE;
  }

  List<Action> all(Predicate<Action> test) {
    return all.stream().filter(test).toList();
  }

  Stream<Action> of(Resource resource) {
    return byResource.get(resource).stream();
  }

  Stream<Action> of(String name) {
    return subjects.named(name).stream().flatMap(this::of);
  }

  Stream<Action> of(String name, Node node) {
    return of(name).filter(one -> one.node() == node);
  }

  Stream<Action> within(Resource resource) {
    return Stream.concat(of(resource), resource.children().stream().flatMap(this::within));
  }

  Stream<Action> on(Node node) {
    return byNode.get(node).stream();
  }

  /** The actions for a primitive's planned and running operations of one task. */
  Stream<Action> calls(Resource primitive, Task task) {
    return Stream.concat(of(primitive).filter(one -> one.is(task)), begun(primitive, task));
  }

  /** Actions that stand for a primitive's running operations, so that others can wait for them. */
  Stream<Action> begun(Resource primitive, Task task) {
    return underWay.entriesOf(primitive.nameOnNodes()).stream()
        .filter(one -> one.call().is(task) && underWay.runs(one))
        .map(ledger::begun);
  }

  /** The planned fencing of a ledger entry's node or of its host, which would end the entry. */
  Optional<Action> fencingOf(LedgerEntry intent) {
    return Stream.of(intent.call().performer(), intent.call().node())
        .flatMap(name -> Stream.ofNullable(cluster.node(name.value())))
        .flatMap(this::on)
        .filter(Action::isFencing)
        .findFirst();
  }

  boolean isOrder(Action action) {
    return ordered.isOrder(action);
  }

  boolean isOrder(Action action, Task task) {
    return action.is(task) && isOrder(action);
  }

  /**
   * Whether the action is a probe whose only inputs are {@code LedgerStep}s. Any action can wait
   * for such a probe without creating a cycle.
   */
  boolean isFirstProbe(Action action) {
    return action.isProbe()
        && ordered.inputs().of(action).allMatch(first -> ordered.ledgerStep(first).isPresent());
  }

  /** The value of a variable that the agent receives; empty if there is none. */
  String meta(Action action, String name) {
    return ordered.told(action).getOrDefault(name, action.meta().getOrDefault(name, ""));
  }

  Task notified(Action notification) {
    return Task.of(meta(notification, "notify_operation"));
  }

  /** The node itself, or for a remote node its present host; empty if either is unreachable. */
  Optional<Node> host(Node node) {
    Resource connection = node.connection();
    // Skip lost hosts: their histories show the connection as running until they are fenced.
    List<Node> hosts =
        (connection == null ? List.of(node) : connection.status().running())
            .stream().filter(LedgerNameResolver::isReachable).toList();
    return hosts.stream()
        .findFirst()
        .filter(_ -> hosts.size() == 1 && LedgerNameResolver.isReachable(node));
  }

  void order(Action first, Action then) {
    graph.link(first, then, OrderingRelation.AWAITED.bit());
  }

  void order(Action first, Stream<Action> thens) {
    thens.forEach(then -> order(first, then));
  }

  void order(Stream<Action> firsts, Action then) {
    firsts.forEach(first -> order(first, then));
  }

  /** Makes {@code thens} wait for {@code firsts}, unless that would create a cycle. */
  void hold(List<Action> firsts, Stream<Action> thens) {
    List<Action> held = firsts.isEmpty() ? List.of() : thens.toList();
    Set<Action> needed = held.isEmpty() ? ImmutableSet.of() : ordered.inputs().upTo(firsts);
    held.stream().filter(one -> !needed.contains(one)).forEach(one -> order(firsts.stream(), one));
  }

  /** Like {@code hold}, but delays only starts, promotions and migrations. */
  void holdActivations(List<Action> firsts, Stream<Action> thens) {
    hold(firsts, thens.filter(one -> isOrder(one) && one.task().activates()));
  }

  void free(Action then, Predicate<Action> first) {
    graph.before(then).stream().filter(link -> first.test(link.first)).forEach(ActionLink::drop);
  }

  /**
   * Adds an operation that an earlier plan has left undone. The operation runs before the
   * resource's other actions. On a remote node, it uses the existing connection, even if the plan
   * later moves that connection.
   *
   * @param variables the agent's variables, in addition to the options of the operation
   */
  Action owe(Action.Name name, Node node, Map<String, String> variables) {
    Map<String, String> meta =
        new LinkedHashMap<>(
            new OperationOptionResolver(cluster)
                .of(requireNonNull(name.resource()), name.operation(), 0));
    meta.putAll(variables);
    return add(graph.add(name, node, meta, Score.INFINITY), Flags.OWED);
  }

  Action add(String operation, String key, LedgerStep step) {
    Action action =
        graph.add(Action.Name.point(operation, key), null, ImmutableMap.of(), Score.INFINITY);
    graph.ledgerSteps.put(action, step);
    return add(action, Flags.PSEUDO);
  }

  private Action add(Action action, int flag) {
    graph.flags.put(action, Flags.RUNNABLE | flag);
    all.add(action);
    return action;
  }

  /** Turns an action into a pseudo-action, so that the DC sends no order for it. */
  void skip(Action action) {
    graph.flags.set(action, Flags.PSEUDO);
    graph.marks.removeAll(action);
  }

  /** Makes the DC plan again after this action, because its consequences are unknown. */
  void replanAfter(Action action) {
    mark(action, LedgerXmlNames.REPLANS);
  }

  void mark(Action action, String mark) {
    graph.marks.put(action, mark);
  }

  void putMeta(Action action, Map<String, String> variables) {
    graph.tell(action, variables);
  }
}
