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

  /** The fixed configuration of a theme, with quick agents. */
  static Workload of(SimulationOptions options) {
    Theme theme = options.theme();
    return new Workload(
        options.sabotage().configured(SimulatedCib.of(options.names(), theme)),
        SimulatedCib.runOnce(theme),
        List.of(),
        SimulatedCib.remoteNodes(theme),
        AgentScript.QUICK);
  }
}
