package io.systole.coordination;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.NextTermVoters;
import io.systole.coordination.replica.Quorum;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.ReportedLogPositions;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.wire.ReplicaWire.Heartbeat;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Answers three questions from the current heartbeats. Should this replica start a store round? Why
 * does it not serve? May an administrator accept its copy of the store?
 *
 * @param own the heartbeat that this replica would send now
 */
record ReplicaHealthAssessment(
    StoreReplica machine, ReplicaState state, PeerTracker roster, Heartbeat own, Duration now) {
  private static final String CONSENT =
      "run 'systole store accept' on one node; writes that only another copy has are lost then";

  /** The members of a new store round, if this replica has to start one now. */
  Optional<Set<NodeName>> membersToCall() {
    Map<NodeName, Heartbeat> ready = roster.ready(own, now);
    // Wait for a heartbeat in this view from each member of the latest store round. A freshly
    // started process may not know who those members are, so it waits for all peers.
    boolean waits =
        roster.awaited(now).stream().anyMatch(peer -> !state.inStep() || roster.isInLatest(peer));
    return isQuorate()
            && !waits
            && ready.keySet().stream().findFirst().equals(Optional.of(machine.self()))
            && (!roster.isSettled(ready) || isChangeDue(ready))
            && mayLead(ready)
        ? Optional.of(ready.keySet())
        : Optional.empty();
  }

  Optional<StoreHealth.Reason> reason() {
    if (state.view().isEmpty()) {
      return Optional.of(StoreHealth.Reason.OUT);
    }
    if (!isQuorate()) {
      return Optional.of(StoreHealth.Reason.NO_QUORUM);
    }
    boolean possible = mayLead(reachable()) || !roster.awaited(now).isEmpty() || isForming();
    if (own.getServing() && (possible || silent().isEmpty())) {
      return Optional.empty();
    }
    if (possible) {
      return Optional.of(
          own.getReady() ? StoreHealth.Reason.STARTING : StoreHealth.Reason.CATCHING_UP);
    }
    return Optional.of(
        silent().isEmpty() ? StoreHealth.Reason.NEEDS_CONSENT : StoreHealth.Reason.NEEDS_PEER);
  }

  String text(StoreHealth.Reason reason) {
    return switch (reason) {
      case OUT -> "This replica has not joined the others yet.";
      case STARTING -> "The replicas are forming a term.";
      case CATCHING_UP -> "This replica fetches the changes that it has missed.";
      case NO_QUORUM ->
          "This node has no quorum. Start more nodes. If they cannot return, give this node quorum"
              + " and run 'systole store accept'.";
      case NEEDS_PEER ->
          "The store's process on "
              + names(silent())
              + " does not answer. The store goes on when that process answers or has ended.";
      case NEEDS_CONSENT -> awaitsFencing() ? fencing() : doubts();
    };
  }

  /** The reason to refuse a consent, if another replica may have a newer copy. */
  Optional<String> obstacleToConsent() {
    Set<NodeName> unknown = new TreeSet<>(state.view().orElseThrow().nodes());
    unknown.removeAll(reachable().keySet());
    if (!unknown.isEmpty()) {
      return Optional.of(
          names(unknown)
              + " is up, but its replica does not answer and may have a newer copy. Wait for it,"
              + " finish its upgrade, or stop that node.");
    }
    return roster
        .ahead(state.copy().position(), now)
        .map(node -> "This replica is fetching the newer copy of " + node + ". Try again.");
  }

  boolean isDispensable() {
    Set<NodeName> voters = PeerTracker.hellos(reachable()).voters();
    Set<NodeName> others = roster.answering(now).keySet();
    return state.round().filter(round -> round.members().size() > 1).isPresent()
        && (Quorum.majority(voters).isMetBy(others) || (voters.size() == 2 && missing().isEmpty()));
  }

  Map<NodeName, Heartbeat> reachable() {
    Map<NodeName, Heartbeat> beats = roster.answering(now);
    beats.put(machine.self(), own);
    return beats;
  }

  ImmutableList<StoreHealth.Replica> replicas() {
    Position newest = PeerTracker.hellos(reachable()).newest();
    return state.view().map(View::nodes).orElse(ImmutableSortedSet.of(machine.self())).stream()
        .map(node -> replica(node, newest))
        .collect(ImmutableList.toImmutableList());
  }

  private StoreHealth.Replica replica(NodeName node, Position newest) {
    PeerTracker.Peer peer = roster.peers().get(node);
    if (peer == null && !node.equals(machine.self())) {
      return new StoreHealth.Replica(node, StoreHealth.Standing.ABSENT, 0, 0, 0, 0, 0);
    }
    Heartbeat beat = peer == null ? own : peer.beat();
    Position at = beat.getHello().getPosition();
    // A replica also reports its log index after each write. That may be newer than its heartbeat.
    Optional<Long> stored =
        state.round().filter(RoundProgress::isOpen).map(round -> round.stored().get(node));
    long index = Math.max(at.getIndex(), stored.orElse(0L));
    StoreHealth.Standing standing =
        stored.isPresent() || (beat.getServing() && !own.getServing())
            ? StoreHealth.Standing.IN
            : StoreHealth.Standing.OUT;
    return new StoreHealth.Replica(
        node,
        peer != null && peer.isSilent(now) ? StoreHealth.Standing.SILENT : standing,
        stored.isPresent() ? state.copy().position().getTerm() : at.getTerm(),
        index,
        beat.getRevision(),
        Math.max(0, newest.getIndex() - index),
        beat.getBytes());
  }

  /** Whether the voters should change now. A change must finish before the next one begins. */
  private boolean isChangeDue(Map<NodeName, Heartbeat> ready) {
    Position at = state.copy().position();
    return at.getFormerCount() == 0
        && ready.values().stream().allMatch(beat -> beat.getServing() && roster.knowsLatest(beat))
        && !NextTermVoters.of(PeerTracker.hellos(ready)).appliedTo(at).equals(at);
  }

  /** The voters whose replicas do not answer, including former voters during a change. */
  private Set<NodeName> missing() {
    ReportedLogPositions hellos = PeerTracker.hellos(reachable());
    return Sets.difference(
        Sets.union(hellos.voters(), LogPositionComparison.nodes(hellos.newest().getFormerList())),
        hellos.nodes());
  }

  private boolean awaitsFencing() {
    ImmutableList<String> missing = LogPositionComparison.names(missing());
    return mayLead(
        Maps.transformValues(
            reachable(),
            beat ->
                beat.toBuilder().setHello(beat.getHello().toBuilder().addAllOut(missing)).build()));
  }

  private String fencing() {
    return (PeerTracker.hellos(reachable()).voters().size() == 2
            ? "The other node is lost, and the store goes on when it is fenced. If that fails,"
                + " switch it off"
            : "The store goes on when these members are fenced: "
                + names(missing())
                + ". If that fails, switch them off")
        + " and run 'systole fence-confirm NODE'. Without fencing, "
        + CONSENT
        + ".";
  }

  private String doubts() {
    ReportedLogPositions hellos = PeerTracker.hellos(reachable());

    if (hellos.areBlank()) {
      return "No replica in reach has a copy, and a missing one may have. A new store begins when"
          + " all "
          + hellos.voters().size()
          + " nodes run it. To begin with an empty store now, "
          + CONSENT
          + ".";
    }
    Set<NodeName> lost =
        Maps.filterValues(
                hellos.byNode(), hello -> !LogPositionComparison.isIntact(hello.getPosition()))
            .keySet();
    return "The newest copy in reach may be old."
        + (lost.isEmpty()
            ? ""
            : " The journal of " + names(lost) + " is lost, damaged or outdated.")
        + (missing().isEmpty()
            ? " To go on, restore a snapshot, or "
            : " A replica that is missing may have gone on. Start it, or finish the upgrade of its"
                + " node. If it cannot return, ")
        + CONSENT
        + ".";
  }

  /** Whether this replica has agreed to a store term, even if no heartbeat shows that yet. */
  private boolean isForming() {
    return state
        .round()
        .filter(round -> round.phase() != RoundProgress.Phase.GREETING)
        .filter(round -> Collections.disjoint(round.members(), silent()))
        .isPresent();
  }

  private boolean isQuorate() {
    return state.view().filter(View::quorate).isPresent();
  }

  private static boolean mayLead(Map<NodeName, Heartbeat> beats) {
    return PeerTracker.hellos(beats).mayLead();
  }

  private Set<NodeName> silent() {
    return Maps.filterValues(roster.peers(), peer -> peer.isSilent(now)).keySet();
  }

  private static String names(Set<NodeName> nodes) {
    return Joiner.on(", ").join(nodes);
  }
}
