package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.Service;
import io.systole.protocol.operations.OrdersEffect;
import java.util.Optional;

/** The inputs of {@link Status}. */
public sealed interface StatusEvent {

  // From the daemons of this node.

  record CibChanged(Cib cib, long nowSeconds) implements StatusEvent {}

  record ReplicaChanged(boolean synchronised) implements StatusEvent {}

  record ChangesHeld(Optional<Cib> cib) implements StatusEvent {}

  record DiskChanged(Optional<String> fault) implements StatusEvent {}

  record NoticesChanged(ReplicaNotices notices) implements StatusEvent {}

  record AttributesArrived(ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> values)
      implements StatusEvent {}

  record AttributeChanged(NodeName node, String name, Optional<String> value)
      implements StatusEvent {}

  record DaemonLost(Service daemon) implements StatusEvent {}

  /** A fencing has ended at this time. */
  record TimeSeen(long nowSeconds) implements StatusEvent {}

  // From the other machines.

  /** The join has yet to receive this view. */
  record ViewChanged(View view) implements StatusEvent {}

  record FaultsChanged() implements StatusEvent {}

  record WatchdogChanged() implements StatusEvent {}

  record ShutdownAnnounced(Optional<Long> since) implements StatusEvent {}

  record PeerChanged(NodesEffect.Recording change) implements StatusEvent {}

  record HistoryChanged(OrdersEffect.Write change) implements StatusEvent {}

  record LedgerChanged(ImmutableList<Intent> entries, ClaimSection.Update claims)
      implements StatusEvent {}

  /** The ledger of a new round is about to be opened. */
  record LedgerWanted() implements StatusEvent {}

  record PlanStarted(TransitionGraph graph, long nowSeconds) implements StatusEvent {}

  /** A plan has reached an action that only changes the CIB. */
  record EditPlanned(PlanTask.Edit edit) implements StatusEvent {}

  record NodeLetGo(NodeName node) implements StatusEvent {}

  /** The result of {@link StatusEffect.PassResult} has its turn. */
  record ResultSeen(SeenResult result) implements StatusEvent {}

  /** The CIB has the states of a new DC's members. */
  record StatesWritten() implements StatusEvent {}

  record DeviceRetryDue(String device) implements StatusEvent {}

  // After each event.

  record DevicesDue() implements StatusEvent {}

  record AttributesDue() implements StatusEvent {}

  record FaultsDue() implements StatusEvent {}
}
