package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import java.util.List;

/**
 * The resources of a simulated cluster, and the behaviour of their agents.
 *
 * @param runOnce the resources that must not be held by two nodes
 */
record Workload(
    Cib cib,
    ImmutableSortedSet<String> runOnce,
    List<Limit> limits,
    List<NodeName> remoteNodes,
    AgentScript script) {
  private static final int TOLERANCE_STREAM = 382;

  /** The fixed configuration of a theme, with quick agents. */
  static Workload of(SimulationOptions options) {
    Theme theme = options.theme();
    return new Workload(
        options.sabotage().configured(SimulatedCib.of(options.names(), theme, isTolerant(options))),
        SimulatedCib.runOnce(theme),
        List.of(),
        SimulatedCib.remoteNodes(theme),
        AgentScript.QUICK);
  }

  /** The draw has its own stream, so that it changes no fault of a seed. */
  private static boolean isTolerant(SimulationOptions options) {
    return new Draws(options.seed()).fork(TOLERANCE_STREAM).chance(300);
  }
}
