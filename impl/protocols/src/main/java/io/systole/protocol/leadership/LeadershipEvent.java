package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.Keepers;
import java.util.Optional;

/** The inputs of {@link Leadership}. */
public sealed interface LeadershipEvent {

  record ViewChanged(Optional<View> before, View view) implements LeadershipEvent {}

  /**
   * The engine's list of nodes was read again.
   *
   * @param present the nodes of the view
   */
  record NodesListed(NodeList list, ImmutableSortedSet<NodeName> present)
      implements LeadershipEvent {}

  record ConfirmedOff(NodeName node, Optional<View> view) implements LeadershipEvent {}

  /** The local CIB has a new term. {@code survivors} is empty if a majority began the term. */
  record ReplicaChanged(Optional<Survivors> survivors) implements LeadershipEvent {}

  // The following events occur only on the DC.

  /**
   * The DC has chosen the CIB of {@code source} as the one that all replicas adopt.
   *
   * @param connected whether this node's CIB manager answers
   */
  record SourceChosen(
      Epoch round, NodeName source, ViewId replicas, boolean connected, RoundFacts roundFacts)
      implements LeadershipEvent {}

  /** The DC has failed to copy the round's CIB to the CIB managers of the given view. */
  record SynchroniseFailed(Optional<ViewId> replicas) implements LeadershipEvent {}

  /**
   * The time limit for the synchronisation of the replicas has passed.
   *
   * @param synchronising whether the round still waits for the replicas
   */
  record SynchronisationOverdue(boolean synchronising) implements LeadershipEvent {}

  /** The current facts about a round that still waits for the replicas to adopt its CIB. */
  record SynchronisationObserved(Epoch round, RoundFacts roundFacts) implements LeadershipEvent {}

  /** The current facts about a complete round, whose {@code members} take orders. */
  record RoundObserved(Epoch round, ImmutableSortedSet<NodeName> members, RoundFacts roundFacts)
      implements LeadershipEvent {}

  /** The time allowed for a node's failed disk to recover has run out. */
  record DiskGracePassed(Epoch round, RoundFacts roundFacts) implements LeadershipEvent {}

  record ConfigurationWanted(ImmutableList<CibEdit> edits, RoundFacts roundFacts)
      implements LeadershipEvent {}

  /**
   * The running plan has reached the shutdown of {@code node}.
   *
   * @param staying the members that have not announced their shutdown
   * @param letGo the members that are already allowed to leave
   */
  record ShutdownPlanned(
      NodeName node, ImmutableSortedSet<NodeName> staying, ImmutableSortedSet<NodeName> letGo)
      implements LeadershipEvent {}

  // The handover of votes.

  /** A member has reported who holds which vote. Older releases send no {@code report}. */
  record ReportReceived(NodeName sender, Optional<VoteReport> report) implements LeadershipEvent {}

  /** The DC has sent {@code JoinAck} in a view with quorum: all members have the round's CIB. */
  record Acknowledged(Epoch round, ImmutableSortedSet<NodeName> members, Optional<Keepers> keepers)
      implements LeadershipEvent {}

  /** This node takes part in the round with the epoch {@code offer}, or in no round if empty. */
  record OfferObserved(Optional<Epoch> offer) implements LeadershipEvent {}

  /**
   * The DC has allowed this node to leave. {@code leaving} has all nodes that are shutting down.
   */
  record LeaveOrdered(Optional<Epoch> offer, ImmutableSortedSet<NodeName> leaving)
      implements LeadershipEvent {}

  record VotesStored(Votes votes) implements LeadershipEvent {}

  /** Storing the votes has failed. The write may or may not have reached the disk. */
  record VotesNotStored() implements LeadershipEvent {}

  record HandoverOverdue() implements LeadershipEvent {}
}
