package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One fencer's knowledge of which peers are powered off.
 *
 * @param peers the other nodes of the view; empty without quorum
 * @param resting the nodes whose power was checked recently, and is not checked again yet
 * @param patient the peers that have raised Corosync's consensus timeout at this fencer's request.
 *     This keeps slow nodes from being removed from the view along with the powered-off nodes
 */
public record EvidenceState(
    NodeName self,
    Optional<ViewId> view,
    ImmutableSortedMap<NodeName, Status> peers,
    Optional<Query> query,
    ImmutableSortedSet<NodeName> resting,
    Attempt attempt,
    ImmutableSortedSet<NodeName> patient) {

  /** The progress of an attempt to remove powered-off nodes from the view. */
  public enum Attempt {
    NONE,
    /**
     * This fencer has asked its peers to raise Corosync's consensus timeout. Otherwise Corosync
     * might remove a healthy but slow node along with the powered-off nodes.
     */
    ASKING,
    /** The engine has been asked to form a view without the powered-off nodes. */
    ENDING
  }

  /** The state of a peer within one view. */
  public enum Status {
    /** No heartbeat has arrived yet. */
    UNKNOWN,
    /** Heartbeats arrive. */
    ANSWERING,
    /** Heartbeats have stopped, but the node may still have power. */
    SILENT,
    /** No heartbeats arrive, and a device has reported the loss of power. */
    OFF
  }

  /**
   * A running check of a node's power through its fence devices.
   *
   * @param counts false if a heartbeat or a new view has since made the answer outdated
   */
  public record Query(NodeName node, boolean counts) {}

  public static EvidenceState initial(NodeName self) {
    return new EvidenceState(
        self,
        Optional.empty(),
        ImmutableSortedMap.of(),
        Optional.empty(),
        ImmutableSortedSet.of(),
        Attempt.NONE,
        ImmutableSortedSet.of());
  }

  public boolean is(NodeName node, Status status) {
    return peers.get(node) == status;
  }

  ImmutableSortedSet<NodeName> with(Status status) {
    return ImmutableSortedSet.copyOf(Maps.filterValues(peers, status::equals).keySet());
  }

  EvidenceState in(View next) {
    ImmutableSortedMap.Builder<NodeName, Status> others = ImmutableSortedMap.naturalOrder();
    next.nodes().stream()
        .filter(node -> next.quorate() && !node.equals(self))
        .forEach(node -> others.put(node, Status.UNKNOWN));
    return new EvidenceState(
        self,
        Optional.of(next.id()),
        others.buildOrThrow(),
        query,
        resting,
        attempt,
        ImmutableSortedSet.of());
  }

  EvidenceState marking(Predicate<NodeName> nodes, Status status) {
    ImmutableSortedMap.Builder<NodeName, Status> marked = ImmutableSortedMap.naturalOrder();
    peers.forEach((node, old) -> marked.put(node, nodes.test(node) ? status : old));
    return new EvidenceState(self, view, marked.buildOrThrow(), query, resting, attempt, patient);
  }

  EvidenceState outdating(Predicate<NodeName> nodes) {
    return withQuery(query.map(old -> nodes.test(old.node()) ? new Query(old.node(), false) : old));
  }

  EvidenceState withQuery(Optional<Query> next) {
    return new EvidenceState(self, view, peers, next, resting, attempt, patient);
  }

  EvidenceState withResting(Set<NodeName> next) {
    return new EvidenceState(
        self, view, peers, query, ImmutableSortedSet.copyOf(next), attempt, patient);
  }

  EvidenceState withAttempt(Attempt next) {
    return new EvidenceState(self, view, peers, query, resting, next, ImmutableSortedSet.of());
  }

  EvidenceState withPatient(NodeName node) {
    ImmutableSortedSet<NodeName> next =
        ImmutableSortedSet.<NodeName>naturalOrder().addAll(patient).add(node).build();
    return new EvidenceState(self, view, peers, query, resting, attempt, next);
  }
}
