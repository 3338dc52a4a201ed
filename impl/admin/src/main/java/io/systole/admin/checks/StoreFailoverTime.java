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
 * How long the store for applications does not answer when a node is lost. In a cluster of two
 * nodes, the survivor also waits until it has fenced the other node.
 *
 * @param detection the time until the other nodes have agreed that the node is lost
 * @param fencing the fencing delays plus the time that the slowest device takes
 */
public record StoreFailoverTime(Duration detection, Duration fencing) {
  /** The time that a fence device is assumed to need for one fencing, without delays. */
  private static final Duration USUAL_DEVICE = Duration.ofSeconds(5);

  /** How long the embedded engine takes to miss a node's heartbeats and verify the loss. */
  private static final Duration EMBEDDED_DETECTION = Duration.ofSeconds(4);

  /**
   * How long the store pauses if one of two nodes is lost. The survivor must fence its peer first.
   * Empty for other cluster sizes: with more nodes, the pause is shorter than the usual leases.
   */
  public static Optional<StoreFailoverTime> ofTwoNodes(Session session) throws AdminException {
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
      return Optional.of(
          new StoreFailoverTime(detection, fencing(cluster, FenceHistory.of(client))));
    } catch (CorosyncConf.MalformedException e) {
      throw new AdminException(Kind.CONFIGURATION, String.valueOf(e.getMessage()), "");
    }
  }

  public long seconds() {
    return Math.ceilDiv(detection.plus(fencing).toMillis(), 1000);
  }

  /**
   * The shortest lease that survives a failover of the store. Clients typically renew after a third
   * of the lease, so the lease needs 1.5 times the failover time. We use twice that failover time,
   * because some clients give up early.
   */
  public long leastLeaseSeconds() {
    return 2 * seconds();
  }

  static Duration detection(CorosyncConf conf) throws CorosyncConf.MalformedException {
    return Duration.ofMillis((long) conf.tokenMillis() + conf.consensusMillis());
  }

  /**
   * The expected duration of a fencing. It is estimated from the configuration, and raised if the
   * last fencing of any node took longer.
   */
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

  /** The time that one device needs to fence. The agent's delays come on top of the fencer's. */
  private static long deviceMillis(Map<String, String> parameters) {
    return FencingChecks.longestMillis(parameters, "pcmk_delay_.*")
        + FencingChecks.longestMillis(parameters, "delay")
        + FencingChecks.longestMillis(parameters, "power_wait")
        + USUAL_DEVICE.toMillis();
  }
}
