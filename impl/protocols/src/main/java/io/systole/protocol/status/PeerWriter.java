package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.status.ProposalQueue.Batch;
import io.systole.protocol.status.ProposalQueue.Purpose;
import java.util.Optional;

/** Writes the DC's decisions about its peers into the CIB and the node attributes. */
final class PeerWriter {

  /** When a node was unfenced. The scheduler reads it. */
  private static final String UNFENCED = "#node-unfenced";

  /** Why a node is held back: how often it was fenced. */
  static final String HOLD = "fencing-hold";

  private PeerWriter() {}

  static void write(StatusStep step, NodesEffect.Recording change) {
    switch (change) {
      case NodesEffect.RecordStandings round -> RoundRecord.write(step, round.standings());
      case NodesEffect.RecordWithoutController(NodeName node) -> {
        String id = step.idOf(node);
        step.propose(
            Purpose.UPKEEP,
            ImmutableList.of(
                NodeStates.withoutController(id, node), NodeStates.forgetAttributes(id)));
      }
      case NodesEffect.RecordFenced(NodeName node) -> fenced(step, node);
      case NodesEffect.RecordRemoteFenced(NodeName node) -> RemoteFencing.record(step, node);
      case NodesEffect.RecordUnfenced unfenced -> {
        step.setBeforePlanning(unfenced.node(), UNFENCED, Long.toString(unfenced.nowSeconds()));
        unfenced.digests().forEach((name, is) -> step.setBeforePlanning(unfenced.node(), name, is));
      }
      case NodesEffect.ForgetUnfencing(NodeName node) -> {
        if (step.state().attributesOf(node).containsKey(UNFENCED)) {
          step.setAttribute(node, UNFENCED, Optional.empty());
        }
      }
      case NodesEffect.HoldBack(NodeName node, int lately) -> {
        step.setBeforePlanning(node, HOLD, Integer.toString(lately));
        step.setBeforePlanning(node, "standby", "on");
      }
    }
  }

  /** The order to leave is sent once the CIB records that the node's absence is expected. */
  static void letGo(StatusStep step, NodeName node) {
    ImmutableList<CibEdit> edits = ImmutableList.of(NodeStates.mayGo(step.idOf(node), node));
    step.queue(
        new ProposalsEvent.EditsWanted(
            new Batch(Purpose.SHUTDOWN, step.scope().join().seen(), node.value(), edits)));
  }

  /** A machine that only a fence device knows gets no entry. */
  private static void fenced(StatusStep step, NodeName node) {
    if (NodeIds.isListed(step.cib(), node) || step.cib().nodeState(node).isPresent()) {
      step.propose(Purpose.UPKEEP, NodeStates.fenced(step.idOf(node), node));
    }
    step.emit(new StatusEffect.PurgeAttributes(node));
    step.emit(new StatusEffect.UpdateLedger(new LedgerEvent.NodeFenced(node)));
  }
}
