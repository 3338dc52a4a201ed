package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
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
  static Intent.Call call(String resource, String operation, NodeName node) {
    AgentName agent =
        switch (resource) {
          case "connection" -> AgentName.ocf("pacemaker", "remote");
          case "device" -> new AgentName("stonith", "", "fence_dummy");
          default -> AgentName.ocf("heartbeat", "Dummy");
        };
    return new Intent.Call(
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

  static Intent intent(int number, Intent.Call call) {
    Intent.Details details = new Intent.Details("", 0, Duration.ZERO, ImmutableSortedMap.of());
    return new Intent(key(number), call, Intent.Stage.OPEN, false, details);
  }

  static Intent withKept(Intent intent, boolean kept) {
    return new Intent(intent.key(), intent.call(), intent.stage(), kept, intent.details());
  }

  static ActionLimits limits(int places, int batch, int migrations) {
    return new ActionLimits(
        ImmutableSortedSet.of(N1, N2),
        false,
        ImmutableSortedMap.of(),
        new ActionLimits.Places(places, false),
        batch,
        migrations);
  }

  static ActionLimits unheard(ActionLimits base) {
    return new ActionLimits(
        base.members(), true, base.places(), base.otherPlaces(), base.batch(), base.migrations());
  }

  /** Gives {@link #N1} a limit of its own, which counts probes. */
  static ActionLimits withOwnPlaces(ActionLimits base, int count) {
    return new ActionLimits(
        base.members(),
        base.unheard(),
        ImmutableSortedMap.of(N1, new ActionLimits.Places(count, true)),
        base.otherPlaces(),
        base.batch(),
        base.migrations());
  }
}
