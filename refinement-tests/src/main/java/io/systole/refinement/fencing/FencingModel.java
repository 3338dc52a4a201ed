package io.systole.refinement.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.AgentOutcome;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FencingConfiguration;

/**
 * The constants of {@code spec/fencing/Fencing.tla}.
 *
 * @param configurations the devices of each fencer, and the topology
 * @param supplies of each target that has more than one: the devices that can cut it
 * @param wishes what clients ask for, in order
 * @param timers the kinds of timers that fire
 * @param strays whether things come that have to be refused
 * @param newEpochs the numbers of epochs that become known from outside
 */
public record FencingModel(
    NodeNumbering names,
    ImmutableSortedMap<NodeName, FencingConfiguration> configurations,
    ImmutableSortedMap<NodeName, ImmutableList<ImmutableSet<String>>> supplies,
    ImmutableList<Wish> wishes,
    ImmutableSet<AgentOutcome> outcomes,
    ImmutableSet<String> timers,
    boolean strays,
    ImmutableList<Long> newEpochs,
    int maxViews,
    int maxCrashes) {

  /**
   * A client's request.
   *
   * @param at the nodes of which one is asked
   * @param epoch the number of the coordinator's epoch, or 0
   */
  public record Wish(ImmutableSortedSet<NodeName> at, Aim aim, long epoch) {}

  /** Whether {@code target} has power while these outlets are off. */
  boolean hasPower(NodeName target, ImmutableSet<FencingWorld.Outlet> off) {
    return supplies.getOrDefault(target, ImmutableList.of(anyDevice())).stream()
        .anyMatch(supply ->
            supply.stream().noneMatch(d -> off.contains(new FencingWorld.Outlet(target, d))));
  }

  private ImmutableSet<String> anyDevice() {
    return configurations.values().stream()
        .flatMap(c -> c.devices().keySet().stream())
        .collect(ImmutableSet.toImmutableSet());
  }

  ImmutableSortedSet<NodeName> fencers() {
    return configurations.keySet();
  }

  /**
   * Returns the devices that a coordinator sends to a fencer. Only the last coordinator sends any.
   */
  FencingConfiguration told(NodeName fencer, long epoch) {
    FencingConfiguration all = configuration(fencer);
    return newEpochs.stream().anyMatch(later -> later > epoch)
        ? new FencingConfiguration(ImmutableSortedMap.of(), all.topology())
        : all;
  }

  FencingConfiguration configuration(NodeName fencer) {
    return configurations.getOrDefault(fencer, FencingConfiguration.EMPTY);
  }
}
