package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;

/** Finds the nodes for which watchdog fencing is configured but cannot be used. */
public final class WatchdogFencingGaps {

  private WatchdogFencingGaps() {}

  /** Whether {@code fencing-watchdog-timeout} is set. */
  public static boolean isReliedOn(ClusterState cluster) {
    return FencingWatchdogTimeout.of(cluster.options().values()).isSet();
  }

  /** The fencer's {@code <watchdog-refusal>} elements, if the cluster relies on watchdogs. */
  public static ImmutableList<Element> of(ClusterClient client, ClusterState cluster)
      throws AdminException {
    return isReliedOn(cluster)
        ? client.fencer(Element.of("fence-devices")).children("watchdog-refusal")
        : ImmutableList.of();
  }
}
