package io.systole.protocol.nodes;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.time.Duration;

/**
 * The cluster options about fencing.
 *
 * @param action {@code reboot} or {@code off}; used when the DC fences without a plan
 * @param holdLimit the value of {@code fencing-hold-limit}; 0 for no limit
 */
public record FencingPolicy(
    boolean enabled,
    boolean maintenance,
    boolean ignoresQuorum,
    String action,
    Duration timeout,
    long holdLimit) {

  public static FencingPolicy of(OptionValues options) {
    return new FencingPolicy(
        options.flag(ClusterOption.FENCING_ENABLED),
        options.flag(ClusterOption.MAINTENANCE_MODE),
        options.choice(ClusterOption.NO_QUORUM_POLICY).equals("ignore"),
        options.choice(ClusterOption.FENCING_ACTION).equals("reboot") ? "reboot" : "off",
        options.duration(ClusterOption.FENCING_TIMEOUT),
        options.number(ClusterOption.FENCING_HOLD_LIMIT));
  }

  NodesEffect.Fence unplanned(Epoch epoch, NodeName target) {
    return new NodesEffect.Fence(epoch, target, action, timeout, Duration.ZERO);
  }
}
