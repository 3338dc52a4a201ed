package io.systole.protocol.status;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.protocol.operations.InheritedOperation;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the ledger of an earlier round, and the reports of the members about its entries. */
public final class LedgerTakeover {

  private LedgerTakeover() {}

  public static InheritedOperation inherited(
      Cib cib, NodeIds ids, Set<NodeName> members, LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    Optional<Element> history = history(cib, intent);
    // An operation on a remote node is run and reported by that node's host. If no host was known,
    // no report will ever come. So treat the report as already received.
    boolean hostless = ids.isRemote(cib, call.performer());
    return new InheritedOperation(
        successOf(cib, intent),
        hostless || members.contains(call.performer()),
        (call.node().equals(call.performer()) && !hostless)
            || showsActive(
                ResultInCib.resource(cib.nodeState(call.performer()), call.node().value())),
        history.stream()
            .flatMap(one -> OperationRecord.in(one).stream())
            .anyMatch(entry -> entry.isOf(intent.key())),
        call.is(Task.MIGRATE_TO),
        showsActive(history));
  }

  /** The nodes that have unfinished operations, but count as down and need no fencing. */
  public static List<NodeName> absentPerformers(
      StatusState status, List<LedgerEntry> underWay, Set<NodeName> members) {
    return underWay.stream()
        .map(intent -> intent.call().performer())
        .filter(node -> !members.contains(node))
        .distinct()
        .sorted()
        .filter(node -> isDown(status, node))
        .toList();
  }

  private static boolean isDown(StatusState status, NodeName node) {
    Optional<NodeState> state = status.cib().nodeState(node).map(NodeState::new);
    boolean online = state.filter(known -> known.hasController() && known.hasJoined()).isPresent();
    return state.map(NodeState::isExpectedDown).orElse(!NodeIds.isListed(status.cib(), node))
        || (!online && !status.options().flag(ClusterOption.FENCING_ENABLED));
  }

  /** Whether an operation has succeeded; empty if the CIB has no result. */
  static Optional<Boolean> successOf(Cib cib, LedgerEntry intent) {
    return history(cib, intent)
        .flatMap(history -> ResourceHistoryElements.successOf(intent.key(), history));
  }

  private static boolean showsActive(Optional<Element> history) {
    return history
        .flatMap(RemoteNodeWriter::last)
        .map(OperationRecord::new)
        .filter(last -> OcfResult.withoutDegradation(last.rc()) == OcfResult.OK)
        .filter(last -> last.task() != Task.STOP)
        .isPresent();
  }

  private static Optional<Element> history(Cib cib, LedgerEntry intent) {
    return ResultInCib.resource(cib.nodeState(intent.call().node()), intent.call().resource());
  }
}
