package io.systole.simulation;

import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import io.systole.simulation.engine.InProcessNetwork;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.SortedMap;

/**
 * The objects that all parts of one run share.
 *
 * @param chances decide everything but the network, which draws for itself
 * @param remotes filled once, before the run begins
 * @param datagrams the last socket that was opened at each address
 */
record Cluster(
    InProcessNetwork network,
    Wire wire,
    World world,
    Promises promises,
    Story story,
    Chances chances,
    Conditions conditions,
    AgentScript script,
    Sabotage sabotage,
    Trace trace,
    Theme theme,
    SortedMap<NodeName, RemoteNode> remotes,
    Map<InetSocketAddress, SimulatedDatagrams> datagrams) {

  /** The draws of a concern. */
  Draws draws(RandomStream concern) {
    return chances.of(concern);
  }
}
