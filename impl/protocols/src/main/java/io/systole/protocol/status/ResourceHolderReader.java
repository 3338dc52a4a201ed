package io.systole.protocol.status;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.cib.resources.IgnoredFailures;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.Claims;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads from the histories which node holds which resource. Spec: {@code ClaimReadings}. */
public record ResourceHolderReader(Cib cib, long nowSeconds) {

  /** The event that gives the ledger a resource's role on a node, if the history shows one. */
  public Optional<LedgerEvent> seen(NodeName node, String resource, Optional<TransitionKey> key) {
    return ResultInCib.resource(cib.nodeState(node), resource)
        .flatMap(history -> sighting(node, history))
        .map(sighting -> new LedgerEvent.ResourceSeen(sighting, key));
  }

  /**
   * Passes to the ledger the resources that a remote node listed when it connected. Skips each
   * resource whose history already has an operation.
   */
  public List<LedgerEvent> reported() {
    return NodeStates.remote(cib).values().stream()
        .flatMap(state -> sightings(state, history -> history.children().isEmpty()))
        .<LedgerEvent>map(sighting -> new LedgerEvent.ResourceSeen(sighting, Optional.empty()))
        .toList();
  }

  /**
   * Reports to the ledger each resource that a remote node might run, if the node's executor has
   * lost its journal. So far the ledger has one wildcard claim for that node, which covers all
   * resources. The ledger replaces the wildcard with a claim per reported resource.
   */
  public List<LedgerEvent> unreported(Claims claims, ActiveInstanceLimits allowed) {
    List<NodeName> heard =
        NodeStates.remote(cib).keySet().stream()
            .filter(
                node -> claims.on(node).stream().anyMatch(one -> one.resource().equals(Claim.ANY)))
            .toList();
    return new PresumedClaims(cib, nowSeconds)
        .forgotten(allowed, heard).stream()
            .map(one ->
                new ObservedRole(one.resource(), one.node(), Optional.of(one.role()), false, ""))
            .<LedgerEvent>map(sighting -> new LedgerEvent.ResourceSeen(sighting, Optional.empty()))
            .toList();
  }

  Stream<ObservedRole> sightings(Element state) {
    return sightings(
        state,
        history ->
            history.children().size() != 1
                || !new OperationRecord(history.children().getFirst()).isAbsence());
  }

  private Stream<ObservedRole> sightings(Element state, Predicate<Element> wanted) {
    return new NodeState(state)
        .name().stream()
            .flatMap(node ->
                histories(state)
                    .filter(wanted)
                    .flatMap(history -> sighting(node, history).stream()));
  }

  private Optional<ObservedRole> sighting(NodeName node, Element history) {
    return ObservedRole.of(
        node,
        history,
        operation ->
            IgnoredFailures.include(
                ResolvedConfiguration.of(cib.root(), nowSeconds), history.id(), operation));
  }

  static Stream<Element> histories(Element state) {
    return state.at("lrm", "lrm_resources").stream().flatMap(all -> all.children().stream());
  }
}
