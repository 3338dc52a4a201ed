package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.watchdog.Voting;
import io.systole.protocol.watchdog.WatchdogRefusal;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Level;

/**
 * Which nodes their watchdogs may fence now, by the controller's targets and the engine's votes.
 * Each new refusal is logged. For the fencer's event loop alone.
 */
final class WatchdogPermits {

  /** Corosync reloads its file while it runs, and a reload makes no view. */
  private static final Duration REREAD = Duration.ofSeconds(5);

  private final RoleContext context;
  private final Duration timeout;
  private TreeMap<NodeName, WatchdogRefusal> refused = new TreeMap<>();
  private WatchdogTargets targets = WatchdogTargets.NONE;
  private Optional<View> view = Optional.empty();
  private Voting voting;

  WatchdogPermits(RoleContext context) {
    NodeConfiguration node = context.configuration();
    this.context = context;
    this.timeout = node.supervision().watchdogTimeout();
    this.voting = node.engine().quorum().voting();
    if (timeout.isPositive() && node.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
      readLater();
    }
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
    return voting
        .refusal(timeout)
        .or(() -> view.flatMap(voting::refusal))
        .or(() -> targets.refusal(target));
  }

  /** Whether a device is any other than a watchdog that is refused for the target. */
  boolean allows(FenceDevice device, NodeName target) {
    return !isWatchdog(device) || refusal(target).isEmpty();
  }

  /** The wait for a target without a refusal. */
  Duration waitFor(NodeName target) {
    return Objects.requireNonNull(targets.waits().get(target));
  }

  /** One {@code <watchdog-refusal>} for each reason. */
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

  private void readLater() {
    var _ =
        context.loop().after(REREAD, "votes", () -> context.platform().aside("votes", this::read));
  }

  /** Runs beside the loop. */
  private void read() {
    try {
      Voting read =
          NodeConfiguration.read(context.configuration().file()).engine().quorum().voting();
      context.loop().post("votes", () -> wasRead(read));
    } catch (ConfigurationException e) {
      // Somebody may be editing the file. Corosync keeps its votes in that case, too.
      context.log().log(Level.FINE, "the votes stay as they are", e);
      context.loop().post("votes", this::readLater);
    }
  }

  private void wasRead(Voting read) {
    voting = read;
    logRefusals();
    readLater();
  }
}
