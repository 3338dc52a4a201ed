package io.systole.protocol.status;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.planning.CibChangeKind;
import io.systole.protocol.planning.PlannerEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds in a new CIB the results of operations, and the changes that no plan has caused. */
final class CibChangeReader {
  private CibChangeReader() {}

  static List<StatusEffect> read(Cib before, StatusState status, StatusEvent.Expected expected) {
    CibDifference difference = CibDifference.between(before, status.cib());
    // Report changes before results. Otherwise a result could advance an outdated plan.
    List<StatusEffect> effects = changes(difference, status, expected);
    TreeSet<String> runs = new TreeSet<>();
    // A failed operation leaves two history entries. Report only one result for both.
    difference.results().stream()
        .filter(result -> !result.isPending() && runs.add(result.run()))
        .sorted(Comparator.comparing(ResultInCib::isAsExpected))
        .forEachOrdered(result -> effects.add(new StatusEffect.PassResult(result)));
    for (LedgerEntry notification : expected.notifications()) {
      LedgerTakeover.successOf(status.cib(), notification)
          .map(success -> success ? LedgerEntryOutcome.SUCCEEDED : LedgerEntryOutcome.FAILED)
          .ifPresent(
              ending -> effects.add(new StatusEffect.EndNotification(notification.key(), ending)));
    }
    return effects;
  }

  private static List<StatusEffect> changes(
      CibDifference difference, StatusState status, StatusEvent.Expected expected) {
    Cib cib = status.cib();
    List<StatusEffect> effects = new ArrayList<>();
    if (difference.connected()) {
      effects.add(seen(CibChangeKind.REMOTE_CONNECTION, ""));
    }
    if (difference.configuration()) {
      effects.add(
          new StatusEffect.Plan(
              new PlannerEvent.HoldsScored(new ResultReader(status).scoredHolds())));
      effects.add(seen(CibChangeKind.CONFIGURATION, ""));
    }
    if (difference.tickets()) {
      effects.add(seen(CibChangeKind.TICKET, ""));
    }
    Predicate<NodeName> unfenced =
        node -> !RemoteFencing.isFenced(cib, node) && !expected.fenced().contains(node);
    Optional<NodeName> changed = Optional.empty();
    for (NodeName node : SortedCollections.only(difference.attributes(), unfenced)) {
      if (isDisconnected(cib, node, expected.stopping())) {
        effects.add(seen(CibChangeKind.ATTRIBUTES_OF_DISCONNECTED_NODE, node.value()));
      } else {
        changed = Optional.of(node);
      }
    }
    changed.ifPresent(node -> effects.add(seen(CibChangeKind.ATTRIBUTES, node.value())));
    for (NodeName node : SortedCollections.only(difference.forgotten(), unfenced)) {
      effects.add(seen(CibChangeKind.HISTORY_REMOVAL, node.value()));
    }
    return effects;
  }

  /**
   * Whether a remote node is disconnected, or its connection is stopping. A stopping connection
   * counts because the node's attributes may vanish from the CIB before the stop's result arrives.
   */
  private static boolean isDisconnected(Cib cib, NodeName node, List<String> stopping) {
    return cib.nodeState(node)
        .map(NodeState::new)
        .filter(state -> state.isRemote() && (!state.isMember() || stopping.contains(node.value())))
        .isPresent();
  }

  private static StatusEffect seen(CibChangeKind change, String node) {
    return new StatusEffect.Plan(new PlannerEvent.ChangeSeen(change, node));
  }
}
