package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.Intent;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.Sighting;
import io.systole.cib.history.StatusHistories;
import io.systole.cib.resources.IgnoredFailures;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The claims that neither the histories nor the ledger's entries explain. The ledger refuses to
 * activate the resource beside them, so a plan has to end or confirm each one first.
 *
 * @param probed those for which a probe is planned
 * @param doubted those that count as active, so that they are stopped or their node is fenced
 * @param unheard the remote nodes whose claims are known only after the next connection
 */
record OpenClaims(List<Open> probed, List<Open> doubted, UnheardNodes unheard) {

  /**
   * A claim with its subjects.
   *
   * @param refuted whether the history has results, which the plan then leaves out
   */
  record Open(Claim claim, Resource resource, Node node, boolean refuted) {}

  static OpenClaims of(UnderWay underWay) {
    List<Claim> claims =
        Stream.concat(ForgottenMigrations.unproven(underWay), claims(underWay.present()).stream())
            .toList();
    OpenClaims all =
        new OpenClaims(new ArrayList<>(), new ArrayList<>(), new UnheardNodes(underWay, claims));
    Set<List<String>> planned = claims.isEmpty() ? ImmutableSet.of() : planned(underWay);
    Map<List<String>, Claim> open = new LinkedHashMap<>();
    Set<List<String>> senders = new LinkedHashSet<>();
    for (Claim claim : claims) {
      open.put(place(claim.resource(), claim.node()), claim);
    }
    // An operation on the source shows that its migration has ended.
    for (Claim claim : claims) {
      claim
          .sender()
          .ifPresent(source -> {
            senders.add(place(claim.resource(), source));
            open.putIfAbsent(
                place(claim.resource(), source),
                Claim.of(claim.resource(), source, Claim.Role.LEFT, ""));
          });
    }
    open.keySet().removeAll(planned);
    open.forEach((place, claim) -> all.add(underWay, claim, senders.contains(place)));
    return all;
  }

  /** The same claims, where those count as active whose probe this plan could not make. */
  Optional<OpenClaims> beyondProbes(GraphDraft graph) {
    Map<Boolean, List<Open>> unprobed =
        probed.stream().collect(Collectors.partitioningBy(one -> cannotBeProbed(one, graph)));
    List<Open> more = new ArrayList<>(requireNonNull(unprobed.get(true)));
    more.addAll(unheard.beyondReach(graph));
    return more.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new OpenClaims(
                requireNonNull(unprobed.get(false)),
                Stream.concat(doubted.stream(), more.stream()).toList(),
                unheard));
  }

  /** Lets the activations wait until the claims in their way are known. */
  void order(UnderWay underWay, GraphDraft graph) {
    for (Open one : probed) {
      Node node = graph.subjects().node(one.claim.node());
      List<Vertex> probes =
          graph.of(one.claim.resource(), node).stream().filter(Vertex::isProbe).toList();
      if (one.refuted) {
        probes.forEach(probe -> probe.mark(LedgerMarks.REPLANS));
      }
      hold(
          graph.subjects().named(one.claim.resource()).stream()
              .flatMap(resource -> graph.of(resource).stream()),
          probes.isEmpty() ? probesOfAccess(node, graph) : probes);
    }
    claims(underWay.present()).forEach(claim -> awaitMachine(claim, underWay, graph));
    claims(underWay.present()).forEach(claim -> awaitNeedlessStart(claim, underWay, graph));
    unheard.order(graph);
    new ForgottenMigrations(underWay, graph).order(unheard);
  }

  private static List<Claim> claims(ClusterState present) {
    return present.cib().child("status").map(ClaimSection::read).orElse(ImmutableList.of());
  }

  /** A start does not end the promoted role, so the next plan has to probe that instance. */
  private static void awaitNeedlessStart(Claim claim, UnderWay underWay, GraphDraft graph) {
    for (Intent start : underWay.entriesOf(claim.resource())) {
      if (claim.role() == Claim.Role.PROMOTED
          && start.call().is("start")
          && Claim.spelling(start.call().node()).equals(claim.node())
          && underWay.runs(start)) {
        Vertex end = graph.await(start);
        end.mark(LedgerMarks.REPLANS);
        Vertex.hold(
            graph.subjects().named(claim.resource()).stream()
                .flatMap(one -> graph.of(one).stream())
                .filter(one -> one.is("promote"))
                .toList(),
            List.of(end));
      }
    }
  }

  /** A claim in a guest that no planned stop ends lasts until the guest's machine has stopped. */
  private static void awaitMachine(Claim claim, UnderWay underWay, GraphDraft graph) {
    Node guest = graph.plan().cluster().node(claim.node().value());
    Resource connection = guest == null ? null : guest.connection();
    Resource machine = connection == null ? null : connection.container();
    if (guest == null
        || machine == null
        || graph.of(claim.resource(), guest).stream().anyMatch(one -> one.is("stop"))) {
      return;
    }
    List<Vertex> stops = stopsOf(machine, underWay, graph);
    if (!stops.isEmpty()) {
      hold(
          graph.subjects().named(claim.resource()).stream().flatMap(one -> graph.of(one).stream()),
          stops);
    }
  }

  /** The planned and the running stops of a primitive. */
  static List<Vertex> stopsOf(Resource primitive, UnderWay underWay, GraphDraft graph) {
    return Stream.concat(
            graph.of(primitive).stream().filter(one -> one.is("stop")),
            underWay.entriesOf(primitive.nameOnNodes()).stream()
                .filter(one -> one.call().is("stop") && underWay.runs(one))
                .map(graph::await))
        .toList();
  }

  /** The places that the rest of a migration, a doubt or a running operation takes care of. */
  private static Set<List<String>> planned(UnderWay underWay) {
    Set<List<String>> places = new LinkedHashSet<>();
    underWay.single().stream()
        .filter(one -> one.call().changesRole())
        .forEach(one -> places.add(place(one.call().resource(), one.call().node())));
    for (Migration migration : underWay.migrations()) {
      Stream.of(migration.source(), migration.target())
          .filter(node -> !underWay.isDown(node))
          .forEach(node -> places.add(place(migration.resource(), node)));
    }
    for (Doubt doubt : underWay.doubts()) {
      doubt.openNodes(underWay).forEach(node -> places.add(place(doubt.call().resource(), node)));
    }
    return places;
  }

  private static List<String> place(String resource, NodeName node) {
    return List.of(resource, NodeName.key(node.value()));
  }

  private void add(UnderWay underWay, Claim claim, boolean sends) {
    Node node = underWay.present().node(claim.node().value());
    if (node == null || claim.resource().equals(Claim.ANY)) {
      return;
    }
    // The history may belong to a surplus instance of a clone.
    Optional<Resource> resource =
        Stream.concat(
                underWay.subjects().on(claim.resource(), node).stream(),
                underWay.subjects().named(claim.resource()).stream())
            .filter(one -> !one.orphan())
            .findFirst();
    // The history of another node can show it, but a running operation may replace that history.
    boolean isSteady = !sends && underWay.entriesOf(claim.resource()).isEmpty();
    if (resource.isEmpty() || (isSteady && isShown(underWay, claim, node))) {
      return;
    }
    Element history = StatusHistories.of(underWay.present().cib(), claim.resource(), claim.node());
    Open open = new Open(claim, resource.get(), node, Sighting.last(history).isPresent());
    if (!sends && isShown(underWay, claim, node) && isActive(claim, history)) {
      return;
    }
    if (underWay.isDown(claim.node())) {
      // A fencing ends no claim that a migration may still reach.
      if (resource.get().needsFencing() && claim.sender().isEmpty()) {
        doubted.add(open);
      }
    } else if (!(node.isMember() && node.unclean())) {
      if (sends || asksForProbe(underWay, open, history)) {
        probed.add(open);
      } else {
        addFailed(underWay, open, history);
      }
    }
  }

  /** A failure has left the claim. The plan ends it only if it recovers from that failure. */
  private void addFailed(UnderWay underWay, Open open, Element history) {
    OperationRecord last = Sighting.last(history).orElseThrow();
    Optional<Resource> active =
        underWay.subjects().named(open.claim.resource()).stream()
            .filter(one -> one.status().running().contains(open.node))
            .findFirst();
    if (last.operation().startsWith("migrate_")
        || active.filter(one -> one.status().managed() && one.status().stopFirst()).isPresent()) {
      return;
    }
    boolean probeHasFailed = last.operation().equals("monitor") && !last.isAsExpected();
    boolean untouchable = active.filter(one -> !one.status().managed()).isPresent();
    (probeHasFailed || untouchable ? doubted : probed).add(open);
  }

  private static boolean isShown(UnderWay underWay, Claim claim, Node node) {
    return underWay.subjects().named(claim.resource()).stream()
        .filter(one -> one.status().running().contains(node))
        .anyMatch(
            one -> claim.role() != Claim.Role.PROMOTED || one.status().role() == Role.PROMOTED);
  }

  private static boolean isActive(Claim claim, Element history) {
    return Sighting.of(claim.node(), history, _ -> false).flatMap(Sighting::role).isPresent();
  }

  /** A probe would hide a failure or a migration, which the plan recovers from in its own way. */
  private static boolean asksForProbe(UnderWay underWay, Open open, Element history) {
    ClusterState present = underWay.present();
    return switch (Sighting.last(history).map(OperationRecord::operation).orElse("")) {
      case "migrate_to", "migrate_from" -> false;
      case "monitor", "stop", "demote" ->
          Sighting.of(
                  open.claim.node(),
                  history,
                  operation ->
                      IgnoredFailures.include(
                          ResolvedConfiguration.of(present.cib(), present.now()),
                          history.id(),
                          operation))
              .filter(seen -> seen.refutes(open.claim))
              .isPresent();
      default -> true;
    };
  }

  /** A guest is probed after the migration of its machine. */
  private static boolean cannotBeProbed(Open open, GraphDraft graph) {
    Node node = graph.subjects().node(open.claim.node());
    Resource connection = node.connection();
    Resource machine = connection == null ? null : connection.container();
    boolean later =
        machine != null
            && (machine.status().running().isEmpty()
                || Subjects.isPlanned(graph.plan(), machine, "migrate_to"));
    return graph.of(open.claim.resource(), node).stream().noneMatch(Vertex::isProbe)
        && probesOfAccess(node, graph).isEmpty()
        && !later
        && !node.pending()
        && (open.resource.needsFencing() || Subjects.isReachable(node));
  }

  /** The probes that show whether a remote node is connected. */
  private static List<Vertex> probesOfAccess(Node node, GraphDraft graph) {
    Resource connection = node.connection();
    return connection == null || node.online()
        ? List.of()
        : Stream.concat(Stream.of(connection), Stream.ofNullable(connection.container()))
            .flatMap(one -> graph.of(one).stream())
            .filter(Vertex::isProbe)
            .toList();
  }

  /** Lets the activations among these actions wait. */
  static void hold(Stream<Vertex> actions, List<Vertex> first) {
    Vertex.hold(
        actions
            .filter(one -> one.isOrder() && Intent.Call.ACTIVATING.contains(one.task()))
            .toList(),
        first);
  }
}
