package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.graph.GraphAction;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes the mark "fenced" in the {@code <node_state>} of a remote node or guest. Such
 * nodes join no round when they return. So only this mark records their fencing, until they are
 * connected again.
 */
public final class RemoteFencing {

  private RemoteFencing() {}

  public static boolean isFenced(Cib cib, NodeName node) {
    return cib.nodeState(node).map(NodeState::new).filter(NodeState::isFencedRemote).isPresent();
  }

  static List<StatusEffect> record(StatusState status, NodeIds ids, NodeName node) {
    String time = Long.toString(Math.max(1, status.cibAtSeconds()));
    Element state =
        new RemoteNodeWriter(status.cib(), ids)
            .state(node)
            .with("in_ccm", "false")
            .with("node_fenced", time);
    return ImmutableList.<StatusEffect>builder()
        .add(StatusEffect.upkeep(ImmutableList.of(RemoteNodeWriter.modify(state))))
        .addAll(forget(state.id(), node))
        .add(new StatusEffect.Plan(new PlannerEvent.RemoteFenced(node)))
        .build();
  }

  /** Erases the history, attributes and claims of a fenced remote node or a stopped guest. */
  static List<StatusEffect> forget(String id, NodeName node) {
    return List.of(
        StatusEffect.upkeep(ImmutableList.of(HistoryEdits.dropAll(id))),
        new StatusEffect.PurgeAttributes(node),
        new StatusEffect.UpdateLedger(new LedgerEvent.NodeFenced(node)));
  }

  /** The remote node that the action connects to; empty if the CIB marks that node as fenced. */
  static Optional<NodeName> unfencedPeer(Cib cib, GraphAction action) {
    return action
        .element()
        .child("primitive")
        .filter(_ -> action.task() == Task.START)
        .flatMap(RemoteNodeWriter::nodeOf)
        .filter(remote -> !isFenced(cib, remote));
  }

  /**
   * Whether the histories prove that a lost remote node holds no resource. The node's host must be
   * a member, and must have reported the lost connection. All resources on the remote node must be
   * stopped.
   */
  public static boolean showsNothing(Cib cib, NodeName node, Set<NodeName> members) {
    return cib.nodeState(node)
            .flatMap(known -> known.attribute(RemoteNodeWriter.HOST))
            .filter(NodeName::isValid)
            .map(NodeName::new)
            .filter(members::contains)
            .flatMap(host -> ResultInCib.resource(cib.nodeState(host), node.value()))
            .filter(RemoteFencing::hasFailedMonitor)
            .isPresent()
        && StoppedResourcesCheck.areAllOn(cib, node);
  }

  private static boolean hasFailedMonitor(Element connection) {
    return connection.children().stream()
        .anyMatch(entry ->
            ResultInCib.isFailureEntry(entry) && !entry.attribute("interval", "0").equals("0"));
  }
}
