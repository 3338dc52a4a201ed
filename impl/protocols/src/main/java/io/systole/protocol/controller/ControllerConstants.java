package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.protocol.leadership.NodeList;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.protocol.watchdog.NodeLossDelays;
import java.time.Duration;

/**
 * The settings with which a controller starts. Only the {@link NodeList} can change later.
 *
 * @param nodes all configured nodes of the cluster, with their ids
 * @param uuid identifies this controller process in the {@code transition-key} of its orders
 * @param watchdogTimeout the timeout of this node's watchdog; zero without a watchdog
 * @param watchdogResetTime how long peers must wait until the watchdog has surely reset this node
 * @param facts the values of options that the cluster sets itself, such as {@code dc-version}
 * @param minorityQuorum whether the engine may give quorum to half of the nodes or fewer
 * @param places how many operations this node runs at once, unless the cluster sets a limit
 * @param startTimeout how long a daemon of this node may take to start
 */
public record ControllerConstants(
    NodeName self,
    ImmutableSortedMap<NodeName, String> nodes,
    String uuid,
    Duration watchdogTimeout,
    Duration watchdogResetTime,
    ImmutableSortedMap<ClusterOption, String> facts,
    boolean minorityQuorum,
    OrderAdmissionLimits.Places places,
    Duration startTimeout) {

  /** The version of the controllers' messages that this release uses. */
  public static final int MESSAGE_VERSION = 1;

  /** Settings without a {@code startTimeout}. Daemons then have 10 s to answer. */
  public ControllerConstants(
      NodeName self,
      ImmutableSortedMap<NodeName, String> nodes,
      String uuid,
      Duration watchdogTimeout,
      Duration watchdogResetTime,
      ImmutableSortedMap<ClusterOption, String> facts,
      boolean minorityQuorum,
      OrderAdmissionLimits.Places places) {
    this(
        self,
        nodes,
        uuid,
        watchdogTimeout,
        watchdogResetTime,
        facts,
        minorityQuorum,
        places,
        Duration.ZERO);
  }

  /** Settings with defaults for everything but the nodes, the id and the watchdog's timeout. */
  public ControllerConstants(
      NodeName self,
      ImmutableSortedMap<NodeName, String> nodes,
      String uuid,
      Duration watchdogTimeout) {
    this(
        self,
        nodes,
        uuid,
        watchdogTimeout,
        new NodeLossDelays(Duration.ZERO, Duration.ZERO).resetTime(watchdogTimeout),
        ImmutableSortedMap.of(),
        false,
        NodeActionLimits.UNREPORTED);
  }

  /** Settings of a node without a watchdog. */
  public ControllerConstants(
      NodeName self, ImmutableSortedMap<NodeName, String> nodes, String uuid) {
    this(self, nodes, uuid, Duration.ZERO);
  }
}
