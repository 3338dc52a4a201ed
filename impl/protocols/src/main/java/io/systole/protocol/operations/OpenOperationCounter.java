package io.systole.protocol.operations;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import java.util.Collection;

/** Counts the open operations against the limits of nodes and cluster, during one dispatch. */
final class OpenOperationCounter {
  /** The most open operations of one lane in the cluster. This bounds the ledger and the queues. */
  static final int MAX_PER_LANE = 512;

  /** The most open operations of one lane on a node, where no option sets a limit. */
  static final int MAX_PER_NODE = 160;

  private final OrderAdmissionLimits limits;
  private final Multiset<Lane> inCluster = EnumMultiset.create(Lane.class);
  private final Multiset<NodeLane> onNodes = LinkedHashMultiset.create();
  private final Multiset<NodeName> migrating = LinkedHashMultiset.create();
  private final SetMultimap<NodeName, String> busy = LinkedHashMultimap.create();

  /** A class of operations. Only operations of the same lane compete for a node's limit. */
  private enum Lane {
    /** Ordinary operations, which {@code node-action-limit} limits. */
    WORK,
    /** Probes on a node whose executor limits probes by itself. */
    PROBE,
    /** Attempts to connect to a remote node, which must not delay the host's own resources. */
    CONNECTION,
    /** Recurring operations, and orders that run no agent. */
    UPKEEP
  }

  private record NodeLane(NodeName node, Lane lane) {}

  OpenOperationCounter(OrderAdmissionLimits limits, Collection<LedgerEntry> entries) {
    this.limits = limits;
    for (LedgerEntry intent : entries) {
      if (intent.isOpen()) {
        take(intent.call());
      }
    }
  }

  /** Counts an operation. A lost node's operations do not count against the limits. */
  void take(LedgerEntry.Call call) {
    if (call.hasEffect()) {
      busy.put(call.node(), call.resource());
    }
    if (limits.members().contains(call.performer())) {
      Lane lane = lane(call);
      inCluster.add(lane);
      onNodes.add(new NodeLane(call.node(), lane));
      migrating.add(call.node(), call.migrates() ? 1 : 0);
    }
  }

  /** Whether the call would only wait in the executor, behind an operation of its resource. */
  boolean isBusy(LedgerEntry.Call call) {
    return call.hasEffect() && busy.containsEntry(call.node(), call.resource());
  }

  boolean hasPlaceFor(OrderRequest request) {
    LedgerEntry.Call call = request.intent().call();
    Lane lane = lane(call);
    return limits.members().contains(call.performer())
        && !(limits.unheard() && call.activates())
        && inCluster.count(lane) < MAX_PER_LANE
        && (request.urgent() || (fitsNode(call, lane) && fitsBatch(lane) && fitsMigrations(call)));
  }

  private boolean fitsNode(LedgerEntry.Call call, Lane lane) {
    int places = lane == Lane.WORK ? limits.placesOf(call.node()).count() : MAX_PER_NODE;
    return onNodes.count(new NodeLane(call.node(), lane)) < places;
  }

  private boolean fitsBatch(Lane lane) {
    return limits.batch() == 0
        || lane == Lane.UPKEEP
        || inCluster.size() - inCluster.count(Lane.UPKEEP) < limits.batch();
  }

  private boolean fitsMigrations(LedgerEntry.Call call) {
    return limits.migrations() < 0
        || !call.migrates()
        || migrating.count(call.node()) < limits.migrations();
  }

  private Lane lane(LedgerEntry.Call call) {
    if (!call.hasEffect() && !call.isProbe()) {
      return Lane.UPKEEP;
    }
    if (call.isProbe() && !limits.placesOf(call.node()).withProbes()) {
      return Lane.PROBE;
    }
    return call.agent().isConnection() ? Lane.CONNECTION : Lane.WORK;
  }
}
