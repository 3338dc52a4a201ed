package io.systole.admin.checks;

import com.google.common.collect.Comparators;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.status.FenceHistory;
import io.systole.cib.options.ClusterOption;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How long the store for applications answers nothing when a node is lost. One node of two also
 * waits until it has fenced the other.
 *
 * @param detection until the others have agreed that the node is lost
 * @param fencing the delays and the time of the slowest device
 */
public record StorePause(Duration detection, Duration fencing) {
  /** For a device that has not shown its time yet. */
  private static final Duration USUAL_DEVICE = Duration.ofSeconds(5);

  /** The embedded engine's silence, and its check of a suspect. */
  private static final Duration EMBEDDED_DETECTION = Duration.ofSeconds(4);

  /**
   * The pause of this node's running cluster, if it has two nodes. With more, the usual leases
   * outlast it.
   */
  public static Optional<StorePause> ofTwoNodes(Session session) throws AdminException {
    NodeConfiguration.Engine engine = session.configuration().engine();
    if (engine.members().size() != 2) {
      return Optional.empty();
    }
    try (ClusterClient client = session.daemons()) {
      Duration detection =
          engine.type() == NodeConfiguration.EngineType.COROSYNC
              ? detection(CorosyncConf.read(CorosyncConf.DEFAULT))
              : EMBEDDED_DETECTION;
      ClusterState cluster = Services.present(client.query(""));
      return Optional.of(new StorePause(detection, fencing(cluster, FenceHistory.of(client))));
    } catch (CorosyncConf.MalformedException e) {
      throw new AdminException(Kind.CONFIGURATION, String.valueOf(e.getMessage()), "");
    }
  }

  /** In whole seconds, rounded up. */
  public long seconds() {
    return Math.ceilDiv(detection.plus(fencing).toMillis(), 1000);
  }

  /** Holders renew after a third of a lease at the latest, and some stop before its end. */
  public long leastLeaseSeconds() {
    return 2 * seconds();
  }

  static Duration detection(CorosyncConf conf) throws CorosyncConf.MalformedException {
    return Duration.ofMillis((long) conf.tokenMillis() + conf.consensusMillis());
  }

  /** The settings give a time, and so does the last fencing of each node. The longest counts. */
  static Duration fencing(ClusterState cluster, FenceHistory history) {
    long millis = cluster.options().millis(ClusterOption.FENCING_WATCHDOG_TIMEOUT);
    if (millis < 0) {
      millis = 2 * NodeConfiguration.Watchdog.DEFAULT_TIMEOUT.toMillis();
    }
    for (Resource device : Findings.primitives(cluster)) {
      if (device.isFenceDevice()) {
        millis = Math.max(millis, deviceMillis(Parameters.of(cluster, device, null)));
      }
    }
    millis += cluster.options().millis(ClusterOption.PRIORITY_FENCING_DELAY);
    Map<String, Duration> last = new TreeMap<>();
    for (FenceHistory.Fencing one : history.fencings()) {
      if (one.status() == FenceHistory.Status.OK && !one.action().equals("on")) {
        one.started()
            .flatMap(start -> one.finished().map(end -> Duration.between(start, end)))
            .ifPresent(time -> last.put(one.target(), time));
      }
    }
    return last.values().stream().reduce(Duration.ofMillis(millis), Comparators::max);
  }

  /** The fencer waits for its delay, and then the agent for its own. */
  private static long deviceMillis(Map<String, String> parameters) {
    return FencingChecks.longestMillis(parameters, "pcmk_delay_.*")
        + FencingChecks.longestMillis(parameters, "delay")
        + FencingChecks.longestMillis(parameters, "power_wait")
        + USUAL_DEVICE.toMillis();
  }
}
