package io.systole.protocol.operations;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import java.util.Collection;

/** Counts unfinished operations, to check whether the limits allow one more. */
final class OpenOperationCounter {
  /** A cluster-wide limit per kind of operation, such as probes. Keeps ledger and queues small. */
  static final int MAX_PER_LANE = 512;

  /** The most probes, connection attempts or recurring operations (each) open on one node. */
  static final int MAX_PER_NODE = 160;

  private final OrderAdmissionLimits limits;
  private final Multiset<Lane> inCluster = EnumMultiset.create(Lane.class);
  private final Multiset<NodeLane> onNodes = LinkedHashMultiset.create();
  private final Multiset<NodeName> migrating = LinkedHashMultiset.create();
  private final SetMultimap<NodeName, String> busy = LinkedHashMultimap.create();

  /** A kind of operation. On a node, each kind is counted against a limit of its own. */
  private enum Lane {
    /** Ordinary operations, which {@code node-action-limit} limits. */
    WORK,
    /** Probes on a node with the default action limit. The executor limits such probes itself. */
    PROBE,
    /** Operations of remote connections. Counted apart so that they delay no other resource. */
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

  /** Whether the operation would have to wait in the executor for another one of its resource. */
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
