package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodeMembershipStatus;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.operations.OrdersEffect;
import java.time.Duration;
import java.util.Optional;

/** The inputs of {@link Status}. Each carries the facts that it needs from other machines. */
public sealed interface StatusEvent {

  // From the daemons of this node.

  /**
   * The CIB manager has sent a new CIB.
   *
   * @param confirmed whether this node has completed its join. Until the join is complete, the CIB
   *     may come from another partition, and lack this node's results
   * @param editsWait whether edits of this node wait to be proposed
   * @param members the members of the round, if this node is its DC
   * @param expected the changes that the DC itself causes; empty unless this node is the DC and has
   *     written its members' states
   */
  record CibChanged(
      Cib cib,
      long nowSeconds,
      NodeIds ids,
      boolean confirmed,
      boolean editsWait,
      Optional<ImmutableSortedSet<NodeName>> members,
      Optional<Expected> expected)
      implements StatusEvent {}

  /**
   * The DC's own work in progress, which explains some changes of the CIB.
   *
   * @param fenced the nodes that were fenced in this round
   * @param stopping the resources whose stop is under way
   * @param notifications the notifications that are under way
   */
  record Expected(
      ImmutableSortedSet<NodeName> fenced,
      ImmutableList<String> stopping,
      ImmutableList<LedgerEntry> notifications) {}

  record ReplicaChanged(boolean synchronised) implements StatusEvent {}

  /**
   * The CIB manager reports which configuration changes it can't accept until a peer is fenced.
   * Such a change may repair a fence device, so the fencer receives the changed devices at once.
   *
   * @param cib the configuration with these changes applied
   * @param fencer the request to update the fencer's devices; empty if they can't be sent now
   * @param unreachable the cluster nodes outside the view, if this node is the DC
   */
  record ChangesHeld(
      Optional<Cib> cib,
      Optional<DevicesDue> fencer,
      Optional<ImmutableSortedSet<NodeName>> unreachable)
      implements StatusEvent {}

  record DiskChanged(Optional<String> fault) implements StatusEvent {}

  record NoticesChanged(CibManagerWarnings notices) implements StatusEvent {}

  record AttributesArrived(
      ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> values,
      Duration watchdogResetTime)
      implements StatusEvent {}

  /**
   * A node attribute was set or removed.
   *
   * @param leading whether this node leads a round, even one that is not complete yet
   * @param dc whether this node is the DC, and its round is complete
   */
  record AttributeChanged(
      NodeName node,
      String name,
      Optional<String> value,
      boolean leading,
      boolean dc,
      Duration watchdogResetTime)
      implements StatusEvent {}

  record DaemonLost(LocalDaemon daemon) implements StatusEvent {}

  /** Passes on the current time, because this machine has no clock. It is used only for display. */
  record TimeSeen(long nowSeconds) implements StatusEvent {}

  // From the other machines.

  record ViewChanged(Optional<View> before, View view) implements StatusEvent {}

  record FaultsChanged(Optional<String> daemonFault) implements StatusEvent {}

  record WatchdogChanged(Duration resetTime) implements StatusEvent {}

  record ShutdownAnnounced(Optional<Long> since) implements StatusEvent {}

  /**
   * This node has become the DC.
   *
   * @param members the nodes that take orders
   * @param obstacle why the round could not begin a term; empty if nothing prevented a term
   */
  record RoundCompleted(
      ImmutableSortedMap<NodeName, NodeMembershipStatus> standings,
      NodeIds ids,
      ImmutableSortedSet<NodeName> members,
      boolean quorate,
      Optional<ReasonForNoTerm> obstacle)
      implements StatusEvent {}

  record PeerChanged(NodesEffect.Recording change, NodeIds ids) implements StatusEvent {}

  record HistoryChanged(OrdersEffect.Write change, NodeIds ids) implements StatusEvent {}

  record LedgerChanged(ImmutableList<LedgerEntry> entries, ClaimSection.Update claims, Epoch epoch)
      implements StatusEvent {}

  /** The ledger of a new round with these members is about to be opened. */
  record LedgerWanted(ImmutableSortedSet<NodeName> members) implements StatusEvent {}

  record PlanStarted(TransitionGraph graph, long nowSeconds, ImmutableSortedSet<NodeName> members)
      implements StatusEvent {}

  /** A plan has reached an action that only changes the CIB. */
  record EditPlanned(ExecutablePlanAction.Edit edit, NodeIds ids) implements StatusEvent {}

  /** The DC lets a node leave. The CIB must first record the node as expected to be down. */
  record NodeLetGo(NodeName node, NodeIds ids) implements StatusEvent {}

  // Sent by AfterEventSteps, whenever the controller has finished handling an event.

  /** Send the fence devices to the fencer under this epoch, unless it already has them. */
  record DevicesDue(Epoch epoch, boolean quorate) implements StatusEvent {}

  /** The DC's earlier edits are all in the CIB, so it can copy the node attributes there. */
  record AttributesDue(ImmutableSortedSet<NodeName> members, NodeIds ids) implements StatusEvent {}
}
