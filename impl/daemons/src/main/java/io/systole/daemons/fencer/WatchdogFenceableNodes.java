package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.watchdog.NodeLossDelays;
import io.systole.protocol.watchdog.QuorumConfiguration;
import io.systole.protocol.watchdog.WatchdogRefusal;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which nodes can be fenced by their watchdog at present. That depends on the controller's
 * list of nodes and on the quorum settings. Each new reason for refusing a node is logged. Only the
 * fencer's event loop may use this.
 */
final class WatchdogFenceableNodes {

  private final RoleContext context;
  private final Duration timeout;
  private TreeMap<NodeName, WatchdogRefusal> refused = new TreeMap<>();
  private WatchdogTargets targets = WatchdogTargets.NONE;
  private Optional<View> view = Optional.empty();

  WatchdogFenceableNodes(RoleContext context) {
    this.context = context;
    this.timeout = context.configuration().supervision().watchdogTimeout();
    context.onEngineChange(this::logRefusals);
  }

  static boolean isWatchdog(FenceDevice device) {
    return device.agent().equals(WatchdogTargets.AGENT);
  }

  void configured(FencingConfiguration configuration) {
    targets =
        configuration
            .device(WatchdogTargets.DEVICE)
            .map(WatchdogTargets::of)
            .orElse(WatchdogTargets.NONE);
    logRefusals();
  }

  void viewChanged(View newView) {
    view = Optional.of(newView);
    logRefusals();
  }

  Optional<WatchdogRefusal> refusal(NodeName target) {
    if (timeout.isZero()) {
      return Optional.of(WatchdogRefusal.NO_WATCHDOG);
    }
    QuorumConfiguration voting = context.configuration().engine().quorum().voting();
    return voting
        .refusal(timeout)
        .or(() -> view.flatMap(voting::refusal))
        .or(() -> targets.refusal(target));
  }

  /** Whether the device may fence the target. Only the watchdog device can be refused. */
  boolean allows(FenceDevice device, NodeName target) {
    return !isWatchdog(device) || refusal(target).isEmpty();
  }

  /** How long to wait for the target's watchdog. Call it only if {@code refusal} is empty. */
  Duration waitFor(NodeName target) {
    return Objects.requireNonNull(targets.waits().get(target));
  }

  /**
   * How long the supervisor may feed the watchdog before it must ask again. The lease is short
   * enough that this node resets before its peers assume that it has been reset.
   */
  Duration lease() {
    NodeLossDelays times = context.configuration().engine().quorum().times();
    Duration wait = targets.waits().get(context.node());
    return wait == null ? times.lease(timeout) : times.leaseWithin(wait, timeout);
  }

  /** Lists each reason why watchdog fencing is refused, with the affected nodes. */
  ImmutableList<Element> report() {
    TreeMap<WatchdogRefusal, String> nodes = new TreeMap<>();
    refused.forEach((node, refusal) -> nodes.merge(refusal, node.value(), (a, b) -> a + " " + b));
    return nodes.entrySet().stream()
        .map(entry ->
            Element.builder("watchdog-refusal")
                .attributes("id", entry.getKey().id(), "targets", entry.getValue())
                .attributes("reason", entry.getKey().finding(), "remedy", entry.getKey().remedy())
                .build())
        .collect(ImmutableList.toImmutableList());
  }

  private void logRefusals() {
    TreeMap<NodeName, WatchdogRefusal> now = new TreeMap<>();
    for (NodeName node : Sets.union(targets.waits().keySet(), targets.refusals().keySet())) {
      refusal(node).ifPresent(refusal -> now.put(node, refusal));
    }
    now.forEach((node, refusal) -> {
      if (refusal != refused.get(node)) {
        context.log().warning(node + ": " + refusal.message());
      }
    });
    refused = now;
  }
}
