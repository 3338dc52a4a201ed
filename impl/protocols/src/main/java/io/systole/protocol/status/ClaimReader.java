package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import io.systole.cib.NodeState;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.Intent;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.Sighting;
import io.systole.cib.history.StatusHistories;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.resources.Allowances;
import io.systole.cib.resources.IgnoredFailures;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.operations.Holdings;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Surroundings;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the facts about claims that the ledger needs from the CIB and from the round.
 *
 * <p>Spec: ClaimReadings.
 */
public record ClaimReader(StatusView view) {

  /** The claims with which a DC begins. */
  public LedgerEvent inheritance() {
    Element status = view.cib().status();
    Surroundings around = surroundings(view.state().cibAtSeconds());
    ImmutableList.Builder<Claim> found = ImmutableList.builder();
    for (Element state : status.children("node_state")) {
      sightings(state)
          .forEach(seen ->
              seen.role()
                  .ifPresent(role ->
                      found.add(Claim.of(seen.resource(), seen.node(), role, seen.digest()))));
    }
    Optional<NodeName> writer = ClaimSection.writer(status);
    if (writer.isEmpty()) {
      LedgerSection.read(status).forEach(entry -> leftBy(entry).ifPresent(found::add));
      status.children("node_state").stream().flatMap(this::sent).forEach(found::add);
    }
    List<NodeName> unheard =
        writer.filter(dc -> dcRound().members().contains(dc) || hasLeftInOrder(dc)).isPresent()
            ? List.of()
            : unheard(around, writer.isEmpty()).toList();
    PresumedClaims presumed = new PresumedClaims(view.cib(), view.state().cibAtSeconds());
    found.addAll(
        presumed.forgotten(
            around.allowed(),
            Iterables.concat(
                dcRound().working(),
                Iterables.filter(NodeStates.remote(view.cib()).keySet(), this::isConnected))));
    if (writer.isEmpty()) {
      found.addAll(
          presumed.arrived(
              around.allowed(), Iterables.concat(around.present(), around.unfenced(), unheard)));
    }
    List<NodeName> guests =
        writer.isEmpty() ? List.of() : presumed.unexpectedGuests(around, found.build());
    for (NodeName node : Iterables.concat(unheard, guests)) {
      found.add(Claim.of(Claim.ANY, node, Claim.Role.STARTED, ""));
    }
    return new LedgerEvent.ClaimsInherited(
        ClaimSection.read(status), found.build(), around, ClaimSection.refusals(status));
  }

  /** The nodes that were fenced before this DC has opened the ledger. */
  public List<NodeName> fenced() {
    NodeTracker tracker = view.scope().nodes().tracker();
    return tracker.fencings().keySet().stream().filter(tracker::isFenced).toList();
  }

  /**
   * The nodes whose fencing has ended during a round, and that have joined before the ledger
   * opened. This DC had asked for that fencing after its last write, so their stored claims are
   * older.
   */
  public List<NodeName> returned() {
    Element status = view.cib().status();
    if (!ClaimSection.writer(status).equals(Optional.of(view.self()))) {
      return List.of();
    }
    return view.scope().nodes().tracker().fencings().entrySet().stream()
        .filter(fencing -> fencing.getValue() >= ClaimSection.epoch(status))
        .map(Map.Entry::getKey)
        .filter(dcRound().working()::contains)
        .filter(node ->
            view.cib().nodeState(node).stream().flatMap(ClaimReader::histories).findAny().isEmpty())
        .toList();
  }

  /** The facts at the beginning of a plan. */
  public Surroundings surroundings(long nowSeconds) {
    Allowances known = view.scope().ledger().holdings().around().allowed();
    Stream<NodeName> present =
        Stream.concat(
            dcRound().working().stream(),
            NodeStates.remote(view.cib()).keySet().stream().filter(this::isConnected));
    return new Surroundings(
        known.renewed(view.cib(), nowSeconds),
        spelled(present),
        spelled(unfenced(view.cib().options(nowSeconds))));
  }

  /** The present state of a resource on a node, if it can have a claim. */
  public Optional<LedgerEvent> seen(NodeName node, String resource, Optional<TransitionKey> key) {
    return SeenResult.resource(view.cib().nodeState(node), resource)
        .flatMap(history -> sighting(node, history))
        .map(sighting -> new LedgerEvent.ResourceSeen(sighting, key));
  }

  /** The claims that remote nodes have reported without any result, when they were connected. */
  public List<LedgerEvent> reported() {
    return NodeStates.remote(view.cib()).values().stream()
        .flatMap(state -> sightings(state, history -> history.children().isEmpty()))
        .<LedgerEvent>map(sighting -> new LedgerEvent.ResourceSeen(sighting, Optional.empty()))
        .toList();
  }

  /**
   * The claims that replace {@code *} for a remote node which has connected without its journal.
   */
  public List<LedgerEvent> unreported() {
    Holdings holdings = view.scope().ledger().holdings();
    List<NodeName> heard =
        NodeStates.remote(view.cib()).keySet().stream()
            .filter(node ->
                holdings.claims().on(node).stream()
                    .anyMatch(one -> one.resource().equals(Claim.ANY)))
            .toList();
    return new PresumedClaims(view.cib(), view.state().cibAtSeconds())
        .forgotten(holdings.around().allowed(), heard).stream()
            .map(
                one -> new Sighting(one.resource(), one.node(), Optional.of(one.role()), false, ""))
            .<LedgerEvent>map(sighting -> new LedgerEvent.ResourceSeen(sighting, Optional.empty()))
            .toList();
  }

  /** Whether the ledger has any claim of a node. */
  public boolean areOn(NodeName node) {
    return !view.scope().ledger().holdings().claims().on(node).isEmpty();
  }

  /** The event for a fencing that the plan orders now. */
  public LedgerEvent fencingOrdered(NodeName node) {
    boolean down =
        view.scope().nodes().tracker().isFenced(node)
            || NodeStates.isExpectedDown(view.cib(), node)
            || RemoteFencing.isFenced(view.cib(), node);
    return new LedgerEvent.FencingOrdered(node, down && !dcRound().isFencing(node));
  }

  /** The executor of a target does not see a migration arrive, but the source knows of it. */
  private Stream<Claim> sent(Element state) {
    return histories(state)
        .filter(history -> !StatusHistories.agentOf(history).isConnection())
        .flatMap(history ->
            Sighting.last(history)
                .filter(last -> last.operation().equals("migrate_to"))
                .flatMap(last -> last.element().attribute("migrate_target"))
                .filter(NodeName::isValid)
                .map(name -> Claim.of(history.id(), new NodeName(name), Claim.Role.STARTED, ""))
                .stream());
  }

  private static Stream<Element> histories(Element state) {
    return state.at("lrm", "lrm_resources").stream().flatMap(all -> all.children().stream());
  }

  /** A DC without claims has kept an entry in their place. */
  private static Optional<Claim> leftBy(Intent entry) {
    Intent.Call call = entry.call();
    boolean lost = entry.stage() == Intent.Stage.LOST;
    if (entry.isOpen()
        || !call.isClaimed()
        || !(call.is("migrate_to") || (lost && call.activates()))) {
      return Optional.empty();
    }
    Claim.Role role = call.is("promote") ? Claim.Role.PROMOTED : Claim.Role.STARTED;
    return Optional.of(Claim.of(call.resource(), entry.target(), role, entry.details().digest()));
  }

  /**
   * The remote nodes that may hold more than the CIB shows: the status is new, or the last DC is
   * lost together with their host.
   *
   * @param isNew whether the status has no claims. A host that has restarted knows none either
   */
  private Stream<NodeName> unheard(Surroundings around, boolean isNew) {
    return NodeDefinition.all(view.cib().configuration()).stream()
        .filter(node -> node.kind() != NodeKind.MEMBER && node.bundle().isEmpty())
        .map(NodeDefinition::name)
        .filter(NodeName::isValid)
        .map(NodeName::new)
        .filter(node -> !around.present().contains(Claim.spelling(node)))
        .filter(node ->
            view.cib()
                .nodeState(node)
                .map(state -> new NodeState(state).isMember() && (isNew || host(state).isEmpty()))
                .orElse(isNew && fencesUnseenNodes()));
  }

  /** A DC writes that it may leave after all its entries. A fencing would erase its history. */
  private boolean hasLeftInOrder(NodeName dc) {
    return NodeStates.isExpectedDown(view.cib(), dc)
        && !view.scope().nodes().tracker().isFenced(dc)
        && view.cib().nodeState(dc).stream().flatMap(ClaimReader::histories).findAny().isPresent();
  }

  private boolean fencesUnseenNodes() {
    return view.cib().options(view.state().cibAtSeconds()).flag(ClusterOption.STARTUP_FENCING);
  }

  /** With {@code freeze}, the administrator lets a part without quorum restart its resources. */
  private Stream<NodeName> unfenced(OptionValues options) {
    NodeTracker tracker = view.scope().nodes().tracker();
    if (!dcRound().quorate() && options.choice(ClusterOption.NO_QUORUM_POLICY).equals("freeze")) {
      return Stream.empty();
    }
    Set<NodeName> members = spelled(dcRound().members().stream());
    return view.cib().nodes().stream()
        .filter(node -> !node.attribute("type", "").equals("remote"))
        .flatMap(node -> NodeStates.name(node).stream())
        .filter(node -> !members.contains(Claim.spelling(node)))
        .filter(node -> !tracker.isFenced(node) && !view.isRemote(node))
        .filter(node ->
            view.cib()
                .nodeState(node)
                .map(NodeState::new)
                .map(state ->
                    state.isExpectedUp()
                        && !(state.hasController() && tracker.awaited().contains(node)))
                .orElseGet(() -> options.flag(ClusterOption.STARTUP_FENCING)));
  }

  private boolean isConnected(NodeName node) {
    return !dcRound().isFencing(node)
        && view.cib()
            .nodeState(node)
            .filter(state -> new NodeState(state).isMember())
            .filter(state -> !new NodeState(state).isFencedRemote())
            .flatMap(this::host)
            .flatMap(host -> SeenResult.resource(view.cib().nodeState(host), node.value()))
            .flatMap(connection ->
                OperationRecord.in(connection).stream()
                    .filter(entry -> !entry.isPending())
                    .max(
                        Comparator.comparingInt(OperationRecord::callId)
                            .thenComparingInt(OperationRecord::rc)))
            .filter(last -> last.isDone() && last.rc() == OcfResult.OK)
            .filter(last -> !last.operation().equals("stop"))
            .isPresent();
  }

  /** The host of a remote node, if it is a member. */
  private Optional<NodeName> host(Element state) {
    return state
        .attribute(NodeState.HOST)
        .filter(NodeName::isValid)
        .map(NodeName::new)
        .filter(dcRound().working()::contains);
  }

  private Stream<Sighting> sightings(Element state) {
    return sightings(
        state,
        history ->
            history.children().size() != 1
                || !new OperationRecord(history.children().getFirst()).isAbsence());
  }

  private Stream<Sighting> sightings(Element state, Predicate<Element> wanted) {
    return new NodeState(state)
        .name().stream()
            .flatMap(node ->
                histories(state)
                    .filter(wanted)
                    .flatMap(history -> sighting(node, history).stream()));
  }

  private Optional<Sighting> sighting(NodeName node, Element history) {
    return Sighting.of(
        node,
        history,
        operation ->
            IgnoredFailures.include(
                ResolvedConfiguration.of(view.cib().root(), view.state().cibAtSeconds()),
                history.id(),
                operation));
  }

  private DcRound dcRound() {
    return view.scope().nodes().dcRound().orElseThrow();
  }

  private static ImmutableSortedSet<NodeName> spelled(Stream<NodeName> nodes) {
    return ImmutableSortedSet.copyOf(nodes.map(Claim::spelling).toList());
  }
}
