package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import java.time.Duration;

/** Calls, entries and limits for the tests of the ledger. */
final class SampleOrders {
  static final NodeName N1 = new NodeName("n1");
  static final NodeName N2 = new NodeName("n2");
  static final NodeName ABSENT = new NodeName("absent");

  /** Its host is {@link #N1}. */
  static final NodeName REMOTE = new NodeName("remote");

  private SampleOrders() {}

  /**
   * The resources "connection" and "device" have the agents that their names suggest. The operation
   * "probe" is a single monitor; "monitor" and "cancel" have an interval.
   */
  static LedgerEntry.Call call(String resource, String operation, NodeName node) {
    AgentName agent =
        switch (resource) {
          case "connection" -> AgentName.ocf("pacemaker", "remote");
          case "device" -> new AgentName("stonith", "", "fence_dummy");
          default -> AgentName.ocf("heartbeat", "Dummy");
        };
    return new LedgerEntry.Call(
        resource,
        agent,
        operation.equals("probe") ? "monitor" : operation,
        operation.equals("monitor") || operation.equals("cancel") ? 10_000 : 0,
        node,
        node.equals(REMOTE) ? N1 : node);
  }

  static TransitionKey key(int number) {
    return new TransitionKey(number, 1, 0, "dc");
  }

  static LedgerEntry intent(int number, LedgerEntry.Call call) {
    LedgerEntry.Details details =
        new LedgerEntry.Details("", 0, Duration.ZERO, ImmutableSortedMap.of());
    return new LedgerEntry(key(number), call, LedgerEntry.Stage.OPEN, false, details);
  }

  static LedgerEntry withKept(LedgerEntry intent, boolean kept) {
    return new LedgerEntry(intent.key(), intent.call(), intent.stage(), kept, intent.details());
  }

  static OrderAdmissionLimits limits(int places, int batch, int migrations) {
    return new OrderAdmissionLimits(
        ImmutableSortedSet.of(N1, N2),
        false,
        ImmutableSortedMap.of(),
        new OrderAdmissionLimits.Places(places, false),
        batch,
        migrations);
  }

  static OrderAdmissionLimits unheard(OrderAdmissionLimits base) {
    return new OrderAdmissionLimits(
        base.members(), true, base.places(), base.otherPlaces(), base.batch(), base.migrations());
  }

  /** Gives {@link #N1} a limit of its own, which counts probes. */
  static OrderAdmissionLimits withOwnPlaces(OrderAdmissionLimits base, int count) {
    return new OrderAdmissionLimits(
        base.members(),
        base.unheard(),
        ImmutableSortedMap.of(N1, new OrderAdmissionLimits.Places(count, true)),
        base.otherPlaces(),
        base.batch(),
        base.migrations());
  }
}
