package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ActionLimits;
import java.time.Duration;

/**
 * The settings of this node that the CIB records.
 *
 * @param nodes all nodes that the cluster is configured to have, with their ids
 * @param uuid names this run of the controller in transition keys
 * @param watchdogTimeout after which this node's watchdog resets it; zero if it has none
 * @param watchdogResetTime how long the peers have to wait for that watchdog
 * @param facts the options that the cluster sets itself, such as {@code dc-version}
 * @param places how many operations this node runs at once, unless the cluster sets a limit
 */
public record NodeSettings(
    NodeName self,
    ImmutableSortedMap<NodeName, String> nodes,
    String uuid,
    Duration watchdogTimeout,
    Duration watchdogResetTime,
    ImmutableSortedMap<ClusterOption, String> facts,
    ActionLimits.Places places) {}
