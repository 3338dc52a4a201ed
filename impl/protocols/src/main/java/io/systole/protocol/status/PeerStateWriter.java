package io.systole.protocol.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.NodeAttribute;
import io.systole.protocol.planning.PlannerEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the DC's decisions about its peers into the CIB and the node attributes. */
final class PeerStateWriter {

  /** The attribute with the time when a node was unfenced. The scheduler reads it. */
  private static final String UNFENCED = "#node-unfenced";

  /** Marks a node that was put in standby after repeated fencings. The value is their number. */
  static final String HOLD = "fencing-hold";

  private PeerStateWriter() {}

  static List<StatusEffect> write(StatusState status, NodeIds ids, NodesEffect.Recording change) {
    Cib cib = status.cib();
    return switch (change) {
      case NodesEffect.RecordFaults sick ->
          List.of(
              StatusEffect.upkeep(
                  sick.faults().entrySet().stream()
                      .map(one ->
                          NodeStates.fault(
                              cib.nodeState(one.getKey()).orElseThrow().id(), one.getValue()))
                      .collect(toImmutableList())));
      case NodesEffect.RecordWithoutController(NodeName node) -> {
        String id = ids.of(cib, node);
        yield List.of(
            StatusEffect.upkeep(
                ImmutableList.of(
                    NodeStates.withoutController(id, node), NodeStates.forgetAttributes(id))));
      }
      case NodesEffect.RecordFenced(NodeName node) ->
          List.of(
              StatusEffect.upkeep(fenced(cib, ids, node)),
              new StatusEffect.PurgeAttributes(node),
              new StatusEffect.UpdateLedger(new LedgerEvent.NodeFenced(node)));
      case NodesEffect.RecordRemoteFenced(NodeName node) -> RemoteFencing.record(status, ids, node);
      case NodesEffect.RecordUnfenced(NodeName node, var digests, long nowSeconds) ->
          Stream.concat(
                  Stream.of(beforePlanning(node, UNFENCED, Long.toString(nowSeconds))),
                  digests.entrySet().stream()
                      .map(digest -> beforePlanning(node, digest.getKey(), digest.getValue())))
              .toList();
      case NodesEffect.ForgetUnfencing(NodeName node) ->
          status.attributesOf(node).containsKey(UNFENCED)
              ? List.of(new StatusEffect.UpdateAttribute(node, UNFENCED, Optional.empty()))
              : List.of();
      case NodesEffect.HoldBack(NodeName node, int lately) ->
          List.of(
              beforePlanning(node, HOLD, Integer.toString(lately)),
              beforePlanning(node, "standby", "on"));
    };
  }

  private static StatusEffect beforePlanning(NodeName node, String name, String value) {
    return new StatusEffect.Plan(
        new PlannerEvent.AttributeWanted(new NodeAttribute(node, name), value));
  }

  private static ImmutableList<CibEdit> fenced(Cib cib, NodeIds ids, NodeName node) {
    return NodeIds.isListed(cib, node) || cib.nodeState(node).isPresent()
        ? NodeStates.fenced(ids.of(cib, node), node)
        : ImmutableList.of();
  }
}
