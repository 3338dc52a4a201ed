package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node of a running cluster feeds its watchdog only as long as the others may count on it. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("lab")
final class WatchdogTest {

  private static final String SETTINGS = "watchdog-timeout=\"20s\"";

  /** Two feeds are missing then; a busy machine may delay one. */
  private static final Duration SILENCE = Duration.ofMillis(2_500);

  @Test
  void aStuckRoleOrLostQuorumEndsTheFeedingAndAnOrderlyStopDisarms()
      throws IOException, InterruptedException, AdminException {
    try (RealCluster cluster = RealCluster.withProcessPerRole()) {
      Map<LocalNode, WatchdogPipe> watchdogs = new HashMap<>();
      for (LocalNode each : cluster.nodes()) {
        WatchdogPipe pipe = WatchdogPipe.create(each.folder().resolve("watchdog"));
        pipe.configure(each.configuration(), SETTINGS);
        watchdogs.put(each, pipe);
      }
      cluster.start();
      // A node that holds nothing is fed for in any case.
      LocalNode node = cluster.serviceNode(cluster.nodes().getFirst());
      WatchdogPipe watchdog = Objects.requireNonNull(watchdogs.get(node));
      // Running resources continue without quorum.
      cluster.setProperty(node, "no-quorum-policy", "freeze");
      watchdog.awaitFeed(RealCluster.PATIENCE);

      RealCluster.signal(cluster.process(node, "scheduler"), "STOP");
      watchdog.awaitSilence(SILENCE, RealCluster.PATIENCE);
      // The supervisor has killed the role and started another.
      watchdog.awaitFeed(RealCluster.PATIENCE);

      List<LocalNode> others =
          cluster.nodes().stream().filter(other -> !other.equals(node)).toList();
      for (LocalNode other : others) {
        cluster.cutPower(other);
      }
      watchdog.awaitSilence(SILENCE, RealCluster.PATIENCE);
      // With the first one quorum is back, and the lost nodes are fenced, which starts them again.
      for (LocalNode other : others) {
        cluster.powerOn(other);
      }
      watchdog.awaitFeed(RealCluster.PATIENCE);

      cluster.awaitAllRun(node);
      try (ClusterClient client = cluster.client(node)) {
        client.stopNode();
      }
      assertEquals(Optional.of('V'), watchdog.awaitEnd(RealCluster.PATIENCE));
    }
  }
}
