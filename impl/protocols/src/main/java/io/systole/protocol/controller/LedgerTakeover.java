package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.Intent;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.history.StatusHistories;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Opens the ledger in a new round. Each member has written its executor's history under the new
 * epoch, so an order that is neither pending nor ended there will never begin.
 */
final class LedgerTakeover {
  private LedgerTakeover() {}

  /** Opens the ledger as soon as this node's CIB has all histories of the round. */
  static void settle(StepContext step) {
    Optional<DcState> due =
        step.state().dc().filter(dc -> dc.stage() != DcState.Stage.SETTLING && !dc.ledger().open());
    if (due.isEmpty() || !SchedulerRequests.isSeen(step.state())) {
      return;
    }
    Cib cib = step.state().daemons().cib();
    Set<NodeName> members = due.get().members();
    step.changeDc(dc -> dc.with(dc.links().with(NodePlaces.reported(cib, members))));
    step.stepLedger(
        new LedgerEvent.LedgerOpened(
            LedgerSection.read(cib.status()), RunningOperations.reported(cib.root())));
    for (Intent intent : step.ledger().underWay()) {
      resultOf(cib, intent)
          .or(() ->
              members.contains(intent.call().performer())
                  ? byExecutor(cib, intent)
                  : Optional.empty())
          .ifPresent(
              ending -> step.stepLedger(new LedgerEvent.OperationEnded(intent.key(), ending)));
    }
  }

  /** Ends the entries of the cluster nodes that are down although this DC has not fenced them. */
  static void endOfAbsentNodes(StepContext step, DcState dc) {
    Set<NodeName> absent = new TreeSet<>();
    dc.ledger().underWay().forEach(intent -> absent.add(intent.call().performer()));
    for (NodeName node : Sets.difference(absent, dc.members())) {
      if (isDown(step, node)) {
        step.stepLedger(new LedgerEvent.NodeFenced(node));
      }
    }
  }

  private static boolean isDown(StepContext step, NodeName node) {
    LocalDaemons daemons = step.state().daemons();
    Optional<NodeState> state = daemons.cib().nodeState(node).map(NodeState::new);
    boolean online = state.filter(known -> known.hasController() && known.hasJoined()).isPresent();
    return state.map(NodeState::isExpectedDown).orElse(!NodeIds.isListed(daemons.cib(), node))
        || (!online && !daemons.options().flag(ClusterOption.FENCING_ENABLED));
  }

  /** The end of an operation, if the CIB has it. */
  static Optional<Ending> resultOf(Cib cib, Intent intent) {
    return history(cib, intent)
        .flatMap(history -> StatusHistories.successOf(intent.key(), history))
        .map(success -> success ? Ending.SUCCEEDED : Ending.FAILED);
  }

  /** Empty if the operation runs. An executor that has lost its memory proves nothing. */
  private static Optional<Ending> byExecutor(Cib cib, Intent intent) {
    Intent.Call call = intent.call();
    if (!call.node().equals(call.performer()) && !holdsConnection(cib, call)) {
      return Optional.of(Ending.UNKNOWN);
    }
    List<OperationRecord> entries =
        history(cib, intent).map(OperationRecord::in).orElse(ImmutableList.of());
    if (entries.stream().anyMatch(entry -> entry.isOf(intent.key()))) {
      return Optional.empty();
    }
    boolean active =
        history(cib, intent)
            .flatMap(RemoteNodeWriter::last)
            .filter(LedgerTakeover::showsActive)
            .isPresent();
    return Optional.of(call.is("migrate_to") && !active ? Ending.UNKNOWN : Ending.NEVER_BEGUN);
  }

  private static boolean holdsConnection(Cib cib, Intent.Call call) {
    return SeenResult.resource(cib.nodeState(call.performer()), call.node().value())
        .flatMap(RemoteNodeWriter::last)
        .filter(LedgerTakeover::showsActive)
        .isPresent();
  }

  private static boolean showsActive(Element entry) {
    OperationRecord last = new OperationRecord(entry);
    return OcfResult.withoutDegradation(last.rc()) == OcfResult.OK
        && !last.operation().equals("stop");
  }

  private static Optional<Element> history(Cib cib, Intent intent) {
    return SeenResult.resource(cib.nodeState(intent.call().node()), intent.call().resource());
  }
}
