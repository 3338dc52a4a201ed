package io.systole.admin.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.cib.options.WatchdogWait;
import io.systole.kernel.PlainText;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;

/** The nodes that the cluster is configured to fence by their watchdogs, and cannot. */
public final class WatchdogRefusals {

  private WatchdogRefusals() {}

  /** Whether {@code fencing-watchdog-timeout} is set. */
  public static boolean isReliedOn(ClusterState cluster) {
    return WatchdogWait.of(cluster.options().values()).isSet();
  }

  /** The fencer's {@code <watchdog-refusal>} elements. It is asked only if there can be any. */
  public static ImmutableList<Element> of(ClusterClient client, ClusterState cluster)
      throws AdminException {
    return isReliedOn(cluster)
        ? client.fencer(Element.of("fence-devices")).children("watchdog-refusal")
        : ImmutableList.of();
  }

  /** The lines of the status. */
  public static ImmutableList<String> lines(ClusterClient client, Element cib) {
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    try {
      for (Element refusal : of(client, Services.present(cib))) {
        lines.add(
            "",
            PlainText.line(
                refusal.attribute("targets", "") + ": " + refusal.attribute("reason", "")),
            "  " + PlainText.line(refusal.attribute("remedy", "")));
      }
    } catch (AdminException e) {
      lines.add("", "The state of watchdog fencing can't be read: " + e.getMessage());
    }
    return lines.build();
  }
}
