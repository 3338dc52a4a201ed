package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.Intent;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.scheduler.Plan;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.graph.GraphBuilder;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.OperationMeta;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The graph of a plan while it is tied to the ledger. */
final class GraphDraft {
  private final Plan plan;
  private final Subjects subjects;
  private final List<Vertex> all = new ArrayList<>();

  /** By the index of their actions, the plan's own vertices. Only these are found by subject. */
  private final @Nullable Vertex[] planned;

  private final ListMultimap<Resource, Vertex> byResource =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final ListMultimap<Node, Vertex> byNode =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final Map<TransitionKey, Vertex> awaited = new TreeMap<>();
  private final Set<TransitionKey> claimed = new TreeSet<>();
  private final List<Duty> notificationsOwed = new ArrayList<>();
  private final List<Vertex> dischargers = new ArrayList<>();
  private int lastId;

  GraphDraft(Plan plan) {
    this.plan = plan;
    this.subjects = new Subjects(plan.cluster());
    List<Action> actions = plan.ordered().all();
    this.planned = new Vertex[actions.size()];
    this.lastId = actions.size();
    List<GraphDocument.Synapse> synapses = plan.graph().synapses();
    for (GraphDocument.Synapse synapse : synapses) {
      Action action = actions.get(synapse.actionId() - 1);
      Vertex vertex = new Vertex(action.index() + 1, synapse.priority(), action, synapse.action());
      all.add(vertex);
      planned[action.index()] = vertex;
      Optional.ofNullable(action.resource())
          .ifPresent(resource -> byResource.put(resource, vertex));
      Optional.ofNullable(action.node()).ifPresent(node -> byNode.put(node, vertex));
    }
    for (int place = 0; place < synapses.size(); place++) {
      for (int input : synapses.get(place).inputs()) {
        all.get(place).waitFor(requireNonNull(planned[input - 1]));
      }
    }
  }

  Plan plan() {
    return plan;
  }

  Subjects subjects() {
    return subjects;
  }

  List<Vertex> all() {
    return all;
  }

  Optional<Vertex> of(Action action) {
    return Optional.ofNullable(planned[action.index()]);
  }

  List<Vertex> of(Resource resource) {
    return byResource.get(resource);
  }

  /** The planned actions of the primitives with this name on a node. */
  List<Vertex> of(String name, Node node) {
    return subjects.named(name).stream()
        .flatMap(one -> of(one).stream())
        .filter(vertex -> vertex.node() == node)
        .toList();
  }

  /** The planned actions of a resource and of its parts. */
  Stream<Vertex> within(Resource resource) {
    return Stream.concat(of(resource).stream(), resource.children().stream().flatMap(this::within));
  }

  List<Vertex> on(Node node) {
    return byNode.get(node);
  }

  /** The planned fencing that will end an entry. */
  Optional<Vertex> fencingOf(Intent intent) {
    return Stream.of(intent.call().performer(), intent.call().node())
        .flatMap(name -> Stream.ofNullable(plan.cluster().node(name.value())))
        .flatMap(node -> on(node).stream())
        .filter(Vertex::isFencing)
        .findFirst();
  }

  /** The vertex that ends with an open entry. */
  Vertex await(Intent intent) {
    Intent.Call call = intent.call();
    return awaited.computeIfAbsent(
        intent.key(),
        key ->
            add(
                Element.builder("crm_event")
                    .attribute("operation", LedgerMarks.AWAIT)
                    .attribute(
                        "operation_key",
                        call.resource() + "_" + call.operation() + "_" + call.intervalMillis())
                    .attribute("on_node", call.node().value())
                    .attribute(LedgerMarks.INTENT, key.toString())));
  }

  /**
   * Adds an operation that an earlier plan owes. It runs before all that the plan does to the
   * resource, and so through the present host of a remote node.
   */
  Vertex owed(Action.Name name, Node node, Map<String, String> meta) {
    int id = ++lastId;
    Action action = new Action(id - 1, name, node, meta, Score.INFINITY);
    Element element = GraphBuilder.order(plan.ordered(), action, id);
    Vertex vertex =
        new Vertex(
            id,
            Score.INFINITY,
            action,
            node.isMember()
                ? element
                : element.with("router_node", host(node).orElseThrow().name()));
    all.add(vertex);
    return vertex;
  }

  /** The options of an operation, as its agent receives them. */
  Map<String, String> options(Resource resource, String task) {
    return new LinkedHashMap<>(new OperationMeta(plan.cluster()).of(resource, task, 0));
  }

  /** The cluster node that runs the orders of a node now; empty if there is none. */
  Optional<Node> host(Node node) {
    Resource connection = node.connection();
    return Optional.ofNullable(connection == null ? node : connection.status().onlyRunning())
        .filter(host -> Subjects.isReachable(host) && Subjects.isReachable(node));
  }

  /** The ledger keeps these entries, and those of these actions, beyond this plan. */
  void keep(Collection<Intent> entries, Collection<Vertex> actions) {
    entries.forEach(intent -> claimed.add(intent.key()));
    actions.stream().filter(Vertex::isOrder).forEach(vertex -> vertex.mark(LedgerMarks.KEPT));
  }

  /**
   * Adds the point after these actions at which the ledger forgets them, and these entries. The
   * caller lets it wait for the entries that are open.
   */
  Vertex release(String subject, Collection<Intent> entries, Collection<Vertex> actions) {
    keep(entries, actions);
    Element.Builder element =
        Element.builder("pseudo_event")
            .attribute("operation", LedgerMarks.RELEASE)
            .attribute("operation_key", subject + "_" + LedgerMarks.RELEASE + "_0");
    entries.forEach(intent ->
        element.child(Element.of(LedgerMarks.ENTRY, LedgerMarks.INTENT, intent.key().toString())));
    actions.stream()
        .filter(Vertex::isOrder)
        .forEach(vertex ->
            element.child(Element.of(LedgerMarks.ENTRY, LedgerMarks.ACTION, vertex.element.id())));
    Vertex release = add(element);
    actions.forEach(release::waitFor);
    return release;
  }

  /** Adds a point after these vertices. */
  Vertex point(String subject, Collection<Vertex> inputs) {
    Vertex point =
        add(
            Element.builder("pseudo_event")
                .attribute("operation", "settled")
                .attribute("operation_key", subject + "_settled_0"));
    inputs.forEach(point::waitFor);
    return point;
  }

  /** Adds the point at which these duties replace the stored ones. */
  Vertex store(Collection<Duty> duties) {
    return duties(LedgerMarks.OWE, duties);
  }

  /** Notifications are owed until these orders have entries, which then show the rest. */
  Vertex discharge(Collection<Duty> notifications, Collection<Vertex> orders) {
    Vertex point = duties(LedgerMarks.DISCHARGE, notifications);
    orders.forEach(point::waitFor);
    notificationsOwed.addAll(notifications);
    dischargers.add(point);
    return point;
  }

  List<Duty> notificationsOwed() {
    return notificationsOwed;
  }

  List<Vertex> dischargers() {
    return dischargers;
  }

  private Vertex duties(String operation, Collection<Duty> duties) {
    return add(
        Element.builder("pseudo_event")
            .attribute("operation", operation)
            .attribute("operation_key", "duties_" + operation + "_0")
            .children(DutySection.elements(duties)));
  }

  /** Adds a point at which the DC plans anew. */
  Vertex replan(NodeName node, String key) {
    return add(
        Element.builder("crm_event")
            .attribute("operation", LedgerMarks.AWAIT)
            .attribute("operation_key", key)
            .attribute("on_node", node.value())
            .attribute(LedgerMarks.REPLANS, "true"));
  }

  boolean isKept(Intent intent) {
    return claimed.contains(intent.key());
  }

  private Vertex add(Element.Builder element) {
    lastId++;
    Vertex vertex =
        new Vertex(lastId, Score.INFINITY, null, element.attribute("id", lastId).build());
    all.add(vertex);
    return vertex;
  }

  GraphDocument build() {
    ImmutableList.Builder<GraphDocument.Synapse> synapses =
        ImmutableList.builderWithExpectedSize(all.size());
    for (Vertex vertex : all) {
      Element element =
          vertex.priority != 0 && vertex.isOrder()
              ? vertex.element.with(LedgerMarks.PRIORITY, Integer.toString(vertex.priority))
              : vertex.element;
      ImmutableList<Integer> inputs =
          ImmutableSet.copyOf(Lists.transform(vertex.inputs, input -> input.id)).asList();
      synapses.add(new GraphDocument.Synapse(vertex.priority, element, inputs));
    }
    return new GraphDocument(plan.graph().attributes(), synapses.build());
  }
}
