package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingLevel;
import io.systole.protocol.fencing.Unfencing;
import io.systole.protocol.watchdog.WatchdogTargets;

/** Finds the devices whose reports prove that a node has no power. */
public final class DevicesProvingPowerOff {
  /**
   * Agents that might report "off" for a running node. {@code fence_sbd} reports "off" once it has
   * written its fencing message to the shared disk. {@code fence_lpar} reports "off" for any
   * unknown state, such as a migration.
   */
  private static final ImmutableSortedSet<String> HASTY_AGENTS =
      ImmutableSortedSet.of("fence_lpar", "fence_sbd");

  private DevicesProvingPowerOff() {}

  /**
   * Returns the sets of fence devices that can prove that the node is off. The devices of one set
   * together supply the node's power, for example through two power supplies. A set is left out if
   * one of its agents might report "off" for a running node.
   */
  public static ImmutableList<ImmutableList<FenceDevice>> witnesses(
      FencingConfiguration configuration, NodeName node) {
    return of(configuration, node).stream()
        .filter(set -> set.stream().noneMatch(device -> HASTY_AGENTS.contains(device.agent())))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Returns the ways to cut the power of {@code node}, in the order of its fencing levels. Each way
   * is a list of devices, such as one device per power supply. Without levels, each device is a way
   * by itself. A level is skipped if one of its devices is unknown here or does not switch power.
   */
  static ImmutableList<ImmutableList<FenceDevice>> of(
      FencingConfiguration configuration, NodeName node) {
    ImmutableList.Builder<ImmutableList<FenceDevice>> sets = ImmutableList.builder();
    for (FencingLevel level : configuration.levels(node)) {
      if (level.isAnyDevice()) {
        configuration.devices().values().stream()
            .filter(device -> mayFeed(device, node))
            .forEach(device -> sets.add(ImmutableList.of(device)));
      } else {
        ImmutableList<FenceDevice> devices =
            level.devices().stream()
                .flatMap(id -> configuration.device(id).stream())
                .filter(device -> mayFeed(device, node))
                .collect(ImmutableList.toImmutableList());
        if (devices.size() == level.devices().size()) {
          sets.add(devices);
        }
      }
    }
    return sets.build();
  }

  /** Whether this device alone cuts all power of the target when it performs {@code aim}. */
  public static boolean areCutBy(FencingConfiguration configuration, FenceDevice device, Aim aim) {
    return aim.action() != FencingAction.ON
        && of(configuration, aim.target()).stream()
            .anyMatch(set -> set.size() == 1 && set.getFirst().id().equals(device.id()));
  }

  private static boolean mayFeed(FenceDevice device, NodeName node) {
    return device.unfencing() == Unfencing.NONE
        && !device.agent().equals(WatchdogTargets.AGENT)
        && (device.hosts().mustAsk() || device.hosts().include(node));
  }
}
