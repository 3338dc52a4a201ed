package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.Intent;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Digests;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Ties the graph of a plan to the entries of the ledger. */
final class Adoption {
  private static final ImmutableSet<String> ENDING_MONITORS =
      ImmutableSet.of("start", "stop", "promote", "demote", "reload-agent");

  private final UnderWay underWay;
  private final OpenClaims claims;
  private final GraphDraft graph;
  private final Dependents dependents;

  Adoption(UnderWay underWay, OpenClaims claims, GraphDraft graph) {
    this.underWay = underWay;
    this.claims = claims;
    this.graph = graph;
    this.dependents = new Dependents(graph);
  }

  GraphDocument graph() {
    Guests.narrowFencings(graph);
    Guests.probeBeforeRestarts(graph);
    HeldGuests.replanAfterProbes(graph);
    DistantProbes.passOver(underWay, graph);
    for (Resource clone : graph.plan().cluster().resources()) {
      if (clone.notifies()) {
        new CloneNotifications(underWay, graph, dependents, clone).add();
      }
    }
    underWay.single().forEach(this::adopt);
    MigrationRests migrations = new MigrationRests(underWay, graph, dependents);
    migrations.add();
    underWay.doubts().forEach(this::resolve);
    dependents.conclude();
    migrations.orderStops();
    Guests.awaitConnections(graph);
    Guests.connectBeforeStops(underWay, graph);
    claims.order(underWay, graph);
    new OwedRestarts(underWay, graph).order();
    holdPromotions();
    holdSuccessors();
    releaseTheRest();
    graph.all().stream()
        .filter(one -> repeatsDemotion(one) || repeatsDuty(one))
        .forEach(Vertex::skip);
    holdShutdowns();
    graph.all().stream()
        .filter(Adoption::leavesNoCopy)
        .forEach(one -> one.mark(LedgerMarks.REPLANS));
    replanAfterFencings();
    markUrgent();
    DutyStatement.add(graph);
    return graph.build();
  }

  private void adopt(Intent intent) {
    Intent.Call call = intent.call();
    Node node = graph.subjects().node(call.node());
    Vertex end = graph.await(intent);
    boolean foreseen;
    if (call.hasEffect()) {
      graph
          .subjects()
          .on(call.resource(), node)
          .ifPresent(resource ->
              dependents.add(new Dependents.Begun(resource, call.operation(), node, end)));
      foreseen =
          underWay.isForeseen(intent)
              && (call.is("stop") || call.is("notify") || hasSameParameters(intent));
    } else {
      foreseen = takeOver(intent, node, end);
      if (call.recurs()) {
        graph.subjects().on(call.resource(), node).ifPresent(one -> awaitScore(one.top(), end));
      }
    }
    dependents.uses(node, end);
    if (!foreseen) {
      end.mark(LedgerMarks.REPLANS);
    }
  }

  /** Many agents set their promotion score in the first monitor. */
  private void awaitScore(Resource clone, Vertex firstMonitor) {
    if (clone.promotable()) {
      graph
          .within(clone)
          .filter(one -> one.is("promote") || one.meta("notify_operation").equals("promote"))
          .forEach(one -> one.waitFor(firstMonitor));
    }
  }

  private boolean hasSameParameters(Intent intent) {
    return underWay.changeSince(intent) == Digests.Change.SAME;
  }

  /**
   * Nothing is assumed of a probe or a monitor, so the plan has it again. Lets that action wait for
   * the running one. Returns whether the plan expects the same of it.
   */
  private boolean takeOver(Intent intent, Node node, Vertex end) {
    Intent.Call call = intent.call();
    List<Vertex> planned = graph.of(call.resource(), node);
    if (!call.recurs()) {
      planned.forEach(one -> one.waitFor(end));
    } else if (!hasSameParameters(intent)
        || planned.stream().anyMatch(one -> ENDING_MONITORS.contains(one.task()))) {
      return false;
    }
    Optional<Vertex> same =
        planned.stream()
            .filter(one ->
                one.isOrder() && one.is(call.operation()) && !one.element.has(LedgerMarks.REPLANS))
            .filter(one -> requireNonNull(one.action).interval() == call.intervalMillis())
            .filter(one ->
                Values.integer(one.meta("op_target_rc"), OcfResult.OK) == intent.key().targetRc())
            .findFirst();
    same.ifPresent(one -> {
      one.waitFor(end);
      one.skip();
    });
    return same.isPresent();
  }

  /** A stop ends a doubt only if it comes after the operation that is in doubt. */
  private void resolve(Doubt doubt) {
    String name = doubt.call().resource();
    List<Intent> open = doubt.entries().stream().filter(Intent::isOpen).toList();
    List<Vertex> stops = new ArrayList<>();
    boolean ends = open.stream().allMatch(this::ends);
    for (Node node : Lists.transform(doubt.openNodes(underWay), graph.subjects()::node)) {
      List<Vertex> there = graph.of(name, node).stream().filter(one -> one.is("stop")).toList();
      ends &= !there.isEmpty() || !graph.subjects().runs(name, node);
      stops.addAll(there);
      graph.of(name, node).stream().filter(one -> one.is("demote")).forEach(stops::add);
    }
    for (Vertex stop : Iterables.filter(stops, Vertex::isOrder)) {
      open.stream()
          .filter(one -> !(one.call().is("stop") && underWay.runs(one)))
          .map(this::endOf)
          .forEach(stop::waitFor);
    }
    graph.keep(doubt.entries(), stops);
    if (ends) {
      Vertex release = graph.release(name, doubt.entries(), stops);
      open.stream().map(this::endOf).forEach(release::waitFor);
    }
  }

  /** Whether an open entry ends during this plan. */
  private boolean ends(Intent intent) {
    return underWay.runs(intent) || graph.fencingOf(intent).isPresent();
  }

  private Vertex endOf(Intent intent) {
    return graph
        .fencingOf(intent)
        .filter(_ -> !underWay.runs(intent))
        .orElseGet(() -> graph.await(intent));
  }

  /**
   * A group that is half promoted does not count as promoted. So its clone orders no promotion
   * after the demotion of its members.
   */
  private void holdPromotions() {
    for (Vertex promote :
        Iterables.filter(graph.all(), one -> one.isOrder() && one.is("promote"))) {
      Resource member = requireNonNull(promote.resource());
      Stream<Vertex> planned =
          graph
              .within(member.top())
              .filter(one -> one.is("demote") && requireNonNull(one.resource()).isPrimitive())
              .filter(one -> one.node() != promote.node());
      Set<Vertex> earlier = Vertex.withInputs(List.of(promote));
      planned
          .filter(one -> !earlier.contains(one))
          .filter(one -> !Vertex.withInputs(List.of(one)).contains(promote))
          .forEach(promote::waitFor);
    }
  }

  /** A resource that was moved into a bundle or clone is an orphan where it still runs. */
  private void holdSuccessors() {
    for (Resource orphan : graph.plan().cluster().resources()) {
      if (orphan.orphan() && orphan.isPrimitive()) {
        OpenClaims.hold(
            graph.subjects().named(orphan.nameOnNodes()).stream()
                .flatMap(one -> graph.of(one).stream())
                .filter(one -> one.is("start")),
            OpenClaims.stopsOf(orphan, underWay, graph));
      }
    }
  }

  /** Nothing has to follow these entries any more. */
  private void releaseTheRest() {
    for (Intent intent : underWay.entries()) {
      if (!graph.isKept(intent) && (!intent.isOpen() || (intent.kept() && ends(intent)))) {
        Vertex release = graph.release(intent.call().resource(), List.of(intent), List.of());
        if (intent.isOpen()) {
          release.waitFor(endOf(intent));
        }
      }
    }
  }

  /**
   * A deleted clone counts as one resource on several nodes. Each plan would demote it on all of
   * them while it is promoted on one.
   */
  private static boolean repeatsDemotion(Vertex vertex) {
    Resource resource = vertex.resource();
    if (resource == null || !resource.orphan() || !vertex.is("demote")) {
      return false;
    }
    ResourceStatus.History history = resource.status().histories().get(vertex.node());
    return Stream.ofNullable(history)
        .flatMap(known -> known.entries().reversed().stream())
        .filter(entry -> entry.intervalMillis() == 0 || entry.rc() != OcfResult.OK)
        .limit(1)
        .anyMatch(last -> last.task().equals("demote") && last.rc() == OcfResult.OK);
  }

  /** With {@code stop_only}, a resource starts only in the plan after the stops of all copies. */
  private static boolean leavesNoCopy(Vertex vertex) {
    Resource resource = vertex.resource();
    return resource != null
        && vertex.isOrder()
        && vertex.is("stop")
        && resource.multipleActive() == Resource.MultipleActive.STOP_ONLY
        && resource.status().running().size() > 1;
  }

  /** The history of one node may call for a stop or demotion on another until all is done. */
  private boolean repeatsDuty(Vertex vertex) {
    return vertex.isOrder()
        && (vertex.is("stop") || vertex.is("demote"))
        && graph.of(requireNonNull(vertex.resource())).contains(vertex)
        && graph
            .plan()
            .preferences()
            .duties()
            .hasDone(
                requireNonNull(vertex.resource()), vertex.task(), requireNonNull(vertex.node()));
  }

  /** A node that has left counts as empty, so it first has to report all that it runs. */
  private void holdShutdowns() {
    for (Vertex shutdown : graph.all().stream().filter(one -> one.is("do_shutdown")).toList()) {
      String node = requireNonNull(shutdown.node()).name();
      graph.all().stream()
          .filter(one ->
              one.isOrder()
                  && !one.is("notify")
                  && one.element.attribute("on_node", "").equals(node))
          .filter(one -> requireNonNull(one.action).interval() == 0)
          .forEach(shutdown::waitFor);
      underWay.entries().stream()
          .filter(one ->
              underWay.runs(one)
                  && !one.call().recurs()
                  && one.call().performer().value().equals(node))
          .map(graph::await)
          .forEach(shutdown::waitFor);
    }
  }

  /**
   * A resource that the plan cannot stop ends with the fencing of its node, and then holds up
   * nothing more.
   */
  private void replanAfterFencings() {
    for (Vertex fencing :
        graph.all().stream()
            .filter(one -> one.element.is("crm_event") && one.isFencing())
            .toList()) {
      Node node = requireNonNull(fencing.node());
      boolean abandons =
          node.running().stream()
              .anyMatch(one ->
                  graph.of(one).stream().noneMatch(step -> step.is("stop") && step.node() == node));
      if (abandons && NodeName.isValid(node.name())) {
        graph.replan(new NodeName(node.name()), "node_fenced_0").waitFor(fencing);
      }
    }
  }

  /** Another site or partition may start these resources, so their stops can't wait for a place. */
  private void markUrgent() {
    ClusterState cluster = graph.plan().cluster();
    Options.NoQuorumPolicy policy = cluster.noQuorumPolicy();
    boolean all =
        !cluster.quorate()
            && policy != Options.NoQuorumPolicy.IGNORE
            && policy != Options.NoQuorumPolicy.FREEZE;
    List<Vertex> protective =
        graph.all().stream()
            .filter(one -> one.isOrder() && (one.is("stop") || one.is("demote")))
            .filter(one -> all || requireNonNull(one.resource()).status().lacksTicket())
            .toList();
    Vertex.withInputs(protective).stream()
        .filter(Vertex::isOrder)
        .forEach(one -> one.mark(LedgerMarks.URGENT));
  }
}
