package io.systole.refinement.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.status.ExecutablePlanAction;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The events of {@code StatusNode.tla} that have other fields than the code's. A case has the facts
 * of the other machines in its scope, and not in each event.
 */
public sealed interface SpecEvent {

  record CibChanged(SpecCib cib, long at) implements SpecEvent {}

  record ChangesHeld(Optional<SpecCib> held) implements SpecEvent {}

  record PlanStarted(int batch, int migrations, long at) implements SpecEvent {}

  record ResultSeen(NodeName node, String resource) implements SpecEvent {}

  record AttributesArrived(ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> values)
      implements SpecEvent {}

  record AttributeChanged(NodeName node, String name, Optional<String> value)
      implements SpecEvent {}

  record ViewChanged(View view) implements SpecEvent {}

  record FaultsChanged() implements SpecEvent {}

  record WatchdogChanged() implements SpecEvent {}

  record PeerChanged(NodesEffect change) implements SpecEvent {}

  record LedgerWanted() implements SpecEvent {}

  record EditPlanned(ExecutablePlanAction.Edit edit) implements SpecEvent {}

  record NodeLetGo(NodeName node) implements SpecEvent {}

  record StatesWritten() implements SpecEvent {}

  record DeviceRetryDue(String device) implements SpecEvent {}

  record DevicesDue() implements SpecEvent {}

  record AttributesDue() implements SpecEvent {}

  record FaultsDue() implements SpecEvent {}

  record LedgerChanged(ImmutableList<LedgerEntry> entries) implements SpecEvent {}

  /** The CIB with all proposed edits arrives. */
  record EditsMade() implements SpecEvent {}

  record ScopeChanged(SpecScope scope) implements SpecEvent {}

  /** A change of a history. */
  sealed interface Write extends SpecEvent {}

  record WritePending(SpecAction action) implements Write {}

  record RemovePending(TransitionKey key) implements Write {}

  record WriteResult(
      TransitionKey key,
      NodeName node,
      String resource,
      SpecCib.Resource result,
      Optional<SpecAction> order,
      boolean shown,
      boolean gathered)
      implements Write {}

  record WriteNotification(TransitionKey key, String resource) implements Write {}

  record WriteRefusal(SpecAction action) implements Write {}

  record RemoveMonitor(SpecAction action) implements Write {}

  record RemoveResource(Optional<SpecAction> order, String resource) implements Write {}

  record WriteHistory(Told told, boolean forRound, ImmutableSortedSet<TransitionKey> keys)
      implements Write {}

  /** A call of a reader. */
  sealed interface Question extends SpecEvent {}

  record NodeAsked(NodeName node) implements Question {}

  record QuestionAsked() implements Question {}

  record LimitsAsked() implements Question {}

  record InheritedAsked(LedgerEntry intent) implements Question {}

  record AbsenteesAsked() implements Question {}

  /** The claims in the CIB are those of {@code writer}, or else it has none. */
  record ClaimsAsked(Optional<NodeName> writer) implements Question {}

  record ReturnsAsked(NodeName writer, long epoch) implements Question {}

  record SightingAsked(NodeName node, String resource) implements Question {}

  record FencingAsked(NodeName node) implements Question {}

  record WitnessAsked(NodeName node) implements Question {}

  record PlanArrived(Map<String, String> attributes, long at) implements Question {}

  record ActionAsked(TransitionKey key) implements Question {}

  /** It concerns the first action of the plan. */
  record TaskAsked() implements Question {}

  record OrderArrived(SpecAction action) implements Question {}

  record OrderRecorded(LedgerEntry intent) implements Question {}

  record Executed(TransitionKey key, NodeName node, String resource, SpecCib.Resource result)
      implements Question {}

  record HistoryTold(Told told, List<SpecAction> outstanding) implements Question {}

  /** An executor's whole history. */
  record Told(Map<String, SpecCib.Resource> resources, Optional<OfRemote> remote) {

    Element element() {
      Element own = CibWriter.history("lrm_resources", SpecCib.SELF, resources);
      return remote.map(OfRemote::element).map(own::plus).orElse(own);
    }
  }

  /** The history of the remote node in that of its host. */
  record OfRemote(boolean connected, Map<String, SpecCib.Resource> resources) {

    Element element() {
      return CibWriter.history("remote-node", SpecCib.REMOTE, resources)
          .with("id", SpecCib.REMOTE.value())
          .with("connected", Boolean.toString(connected));
    }
  }
}
