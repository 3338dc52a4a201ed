package io.systole.node;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.DelayRange;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingConfigurationReader;
import io.systole.protocol.fencing.FencingLevel;
import io.systole.protocol.status.FenceDeviceConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The fence devices that a fencing of a node is expected to use, judged by the configuration. A
 * device that must be asked which nodes it can fence is assumed to fence all nodes.
 *
 * @param delay the sum of the devices' delays
 */
public record ExpectedFenceDevices(ImmutableList<String> devices, DelayRange delay) {

  /** Reads the fence devices and fencing levels from the CIB, as the fencer of a node would. */
  public static FencingConfiguration configuration(Cib cib, long nowSeconds, NodeName node) {
    return FencingConfigurationReader.read(
        FenceDeviceConfig.devices(cib, nowSeconds, node), AgentAbilities.UNKNOWN, _ -> {});
  }

  /**
   * Chooses the devices that would fence the node {@code target}. A fencing level is skipped if any
   * of its devices is broken.
   */
  public static Optional<ExpectedFenceDevices> of(
      List<FencingConfiguration> fencers, NodeName target, Set<String> broken) {
    List<FenceDevice> able =
        fencers.stream()
            .flatMap(fencer -> fencer.devices().values().stream())
            .filter(device -> !broken.contains(device.id()) && covers(device, target))
            .sorted(Comparator.comparingInt(FenceDevice::priority).reversed())
            .toList();
    return able.isEmpty()
        ? Optional.empty()
        : fencers.getFirst().levels(target).stream()
            .flatMap(level -> chosen(level, able).stream())
            .findFirst()
            .map(devices -> sum(devices, target));
  }

  public static boolean covers(FenceDevice device, NodeName target) {
    return device.hosts().mustAsk() || device.hosts().include(target);
  }

  /** The average time that the devices wait before they fence, including their random delays. */
  public Duration meanDelay() {
    return delay.base().plus(delay.max()).dividedBy(2);
  }

  private static Optional<List<FenceDevice>> chosen(FencingLevel level, List<FenceDevice> able) {
    List<FenceDevice> found =
        level.devices().stream()
            .flatMap(id -> able.stream().filter(one -> one.id().equals(id)).limit(1))
            .toList();
    return level.isAnyDevice()
        ? Optional.of(able.subList(0, 1))
        : Optional.of(found).filter(all -> all.size() == level.devices().size());
  }

  private static ExpectedFenceDevices sum(List<FenceDevice> devices, NodeName target) {
    return new ExpectedFenceDevices(
        devices.stream().map(FenceDevice::id).collect(toImmutableList()),
        devices.stream()
            .map(device -> device.delay().of(target))
            .reduce(
                DelayRange.NONE,
                (one, other) ->
                    new DelayRange(one.base().plus(other.base()), one.max().plus(other.max()))));
  }
}
