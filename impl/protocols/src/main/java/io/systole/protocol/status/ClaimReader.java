package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.protocol.operations.ClaimCheckInputs;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the facts about claims that the ledger needs from the CIB and from the round.
 *
 * <p>Spec: {@code ClaimReadings}.
 */
public record ClaimReader(Cib cib, long cibAtSeconds, NodeIds ids, Peers peers) {

  /**
   * The nodes as the DC sees them.
   *
   * @param members the nodes that take orders
   * @param fencing the nodes whose fencing is under way
   * @param fenced the nodes that were fenced since they were last members
   * @param awaited the nodes whose missing controller has time left to return
   */
  public record Peers(
      boolean quorate,
      Set<NodeName> members,
      Set<NodeName> fencing,
      Set<NodeName> fenced,
      Set<NodeName> awaited) {
    Set<NodeName> working() {
      return Sets.difference(members, fencing);
    }
  }

  /** The claims with which a new DC begins. */
  public LedgerEvent inheritance(ActiveInstanceLimits known) {
    Element status = cib.status();
    ClaimCheckInputs around = surroundings(known, cibAtSeconds);
    ImmutableList.Builder<Claim> found = ImmutableList.builder();
    for (Element state : status.children(NodeState.TAG)) {
      new ResourceHolderReader(cib, cibAtSeconds)
          .sightings(state)
          .forEach(seen ->
              seen.role()
                  .ifPresent(role ->
                      found.add(Claim.of(seen.resource(), seen.node(), role, seen.digest()))));
    }
    Optional<NodeName> writer = ClaimSection.writer(status);
    if (writer.isEmpty()) {
      LedgerSection.read(status).forEach(entry -> leftBy(entry).ifPresent(found::add));
      status.children(NodeState.TAG).stream().flatMap(this::sent).forEach(found::add);
    }
    List<NodeName> unheard =
        writer.filter(dc -> peers.members().contains(dc) || hasLeftInOrder(dc)).isPresent()
            ? List.of()
            : unheard(around, writer.isEmpty()).toList();
    PresumedClaims presumed = new PresumedClaims(cib, cibAtSeconds);
    found.addAll(
        presumed.forgotten(
            around.allowed(),
            Iterables.concat(
                peers.working(),
                Iterables.filter(NodeStates.remote(cib).keySet(), this::isConnected))));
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

  /**
   * Finds the nodes that were fenced after this DC last wrote the claims, and have already
   * rejoined. The claims of these nodes in the CIB are outdated.
   *
   * @param fencings maps each fenced node to the epoch in which its latest fencing was requested
   */
  public List<NodeName> returned(Map<NodeName, Long> fencings) {
    Element status = cib.status();
    if (!ClaimSection.writer(status).equals(Optional.of(ids.self()))) {
      return List.of();
    }
    return fencings.entrySet().stream()
        .filter(fencing -> fencing.getValue() >= ClaimSection.epoch(status))
        .map(Map.Entry::getKey)
        .filter(peers.working()::contains)
        .filter(node ->
            cib.nodeState(node).stream()
                .flatMap(ResourceHolderReader::histories)
                .findAny()
                .isEmpty())
        .toList();
  }

  /** Collects the facts for checking claims. Reuses {@code known} if it is still current. */
  public ClaimCheckInputs surroundings(ActiveInstanceLimits known, long nowSeconds) {
    Stream<NodeName> present =
        Stream.concat(
            peers.working().stream(),
            NodeStates.remote(cib).keySet().stream().filter(this::isConnected));
    return new ClaimCheckInputs(
        known.renewed(cib, nowSeconds),
        spelled(present),
        spelled(unfenced(cib.options(nowSeconds))));
  }

  /** Finds each migration that ends a history on this node, and claims its destination node. */
  private Stream<Claim> sent(Element state) {
    return ResourceHolderReader.histories(state)
        .filter(history -> !ResourceHistoryElements.agentOf(history).isConnection())
        .flatMap(history ->
            ObservedRole.last(history)
                .filter(last -> last.task() == Task.MIGRATE_TO)
                .flatMap(last -> last.element().attribute("migrate_target"))
                .filter(NodeName::isValid)
                .map(name -> Claim.of(history.id(), new NodeName(name), Claim.Role.STARTED, ""))
                .stream());
  }

  /** Derives a claim from a finished operation, in case the earlier DC stored no claims. */
  private static Optional<Claim> leftBy(LedgerEntry entry) {
    LedgerEntry.Call call = entry.call();
    boolean lost = entry.stage() == LedgerEntry.Stage.LOST;
    if (entry.isOpen()
        || !call.isClaimed()
        || !(call.is(Task.MIGRATE_TO) || (lost && call.activates()))) {
      return Optional.empty();
    }
    Claim.Role role = call.is(Task.PROMOTE) ? Claim.Role.PROMOTED : Claim.Role.STARTED;
    return Optional.of(Claim.of(call.resource(), entry.target(), role, entry.details().digest()));
  }

  /**
   * Finds the unconnected remote nodes and guests that might run resources unknown to the CIB. Only
   * a node's host knows those resources, so a node is suspect if its host is gone.
   *
   * @param isNew whether no DC has written claims yet. A node is then suspect even if its host is
   *     present, since the host might have restarted and forgotten the resources
   */
  private Stream<NodeName> unheard(ClaimCheckInputs around, boolean isNew) {
    return NodeDefinition.all(cib.configuration()).stream()
        .filter(node -> node.kind() != NodeKind.MEMBER && node.bundle().isEmpty())
        .map(NodeDefinition::name)
        .filter(NodeName::isValid)
        .map(NodeName::new)
        .filter(node -> !around.present().contains(Claim.spelling(node)))
        .filter(node ->
            cib.nodeState(node)
                .map(state -> new NodeState(state).isMember() && (isNew || host(state).isEmpty()))
                .orElse(isNew && fencesUnseenNodes()));
  }

  /**
   * Whether an earlier DC has shut down cleanly, and so has left a complete ledger. A fenced DC is
   * marked {@code expected="down"} too, but has lost its history. So also require a history.
   */
  private boolean hasLeftInOrder(NodeName dc) {
    return NodeStates.isExpectedDown(cib, dc)
        && !peers.fenced().contains(dc)
        && cib.nodeState(dc).stream()
            .flatMap(ResourceHolderReader::histories)
            .findAny()
            .isPresent();
  }

  private boolean fencesUnseenNodes() {
    return cib.options(cibAtSeconds).flag(ClusterOption.STARTUP_FENCING);
  }

  /**
   * Returns the lost nodes that are not fenced yet; they block starts. Without quorum, the policy
   * {@code no-quorum-policy=freeze} must still allow restarts, so the result is then empty.
   */
  private Stream<NodeName> unfenced(OptionValues options) {

    if (!peers.quorate() && options.choice(ClusterOption.NO_QUORUM_POLICY).equals("freeze")) {
      return Stream.empty();
    }
    Set<NodeName> members = spelled(peers.members().stream());
    Set<NodeName> fenced = spelled(peers.fenced().stream());
    return cib.nodes().stream()
        .filter(node -> !node.attribute("type", "").equals("remote"))
        .flatMap(node -> NodeStates.name(node).stream())
        .filter(node -> !members.contains(Claim.spelling(node)))
        // The nodes section may spell the name in another letter case than the status does.
        .map(node -> NodeState.of(cib.root(), node.value()).flatMap(NodeState::name).orElse(node))
        .filter(node -> !fenced.contains(Claim.spelling(node)) && !ids.isRemote(cib, node))
        .filter(node ->
            cib.nodeState(node)
                .map(NodeState::new)
                .map(state ->
                    state.isExpectedUp()
                        && !(state.hasController() && peers.awaited().contains(node)))
                .orElseGet(() -> options.flag(ClusterOption.STARTUP_FENCING)));
  }

  private boolean isConnected(NodeName node) {
    return !peers.fencing().contains(node)
        && cib.nodeState(node)
            .filter(state -> new NodeState(state).isMember())
            .filter(state -> !new NodeState(state).isFencedRemote())
            .flatMap(this::host)
            .flatMap(host -> ResultInCib.resource(cib.nodeState(host), node.value()))
            .flatMap(connection ->
                OperationRecord.in(connection).stream()
                    .filter(entry -> !entry.isPending())
                    .max(
                        Comparator.comparingInt(OperationRecord::callId)
                            .thenComparingInt(OperationRecord::rc)))
            .filter(last -> last.isDone() && last.rc() == OcfResult.OK)
            .filter(last -> last.task() != Task.STOP)
            .isPresent();
  }

  private Optional<NodeName> host(Element state) {
    return state
        .attribute(NodeState.HOST)
        .filter(NodeName::isValid)
        .map(NodeName::new)
        .filter(peers.working()::contains);
  }

  private static ImmutableSortedSet<NodeName> spelled(Stream<NodeName> nodes) {
    return ImmutableSortedSet.copyOf(nodes.map(Claim::spelling).toList());
  }
}
