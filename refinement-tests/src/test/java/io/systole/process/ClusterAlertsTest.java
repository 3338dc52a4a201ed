package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.ClusterStatus;
import io.systole.demo.local.DemoCib;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.demo.local.ResourcePlacementCheck;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each node of a running cluster calls its alert agents for what it sees. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("lab")
final class ClusterAlertsTest {

  /** Writes a line for each call into a file of its node. */
  private static final String AGENT =
      """
      #!/bin/sh
      echo "$CRM_alert_kind $CRM_alert_node $CRM_alert_rsc $CRM_alert_task $CRM_alert_desc" \
      >>"$CRM_alert_recipient/$SYSTOLE_NODE"
      """;

  @Test
  void aLostNodeIsReportedByAllOthersAndAnOperationByItsNode(@TempDir Path folder)
      throws Exception {
    Path agent = folder.resolve("agent");
    Files.writeString(agent, AGENT);
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path told = Files.createDirectory(folder.resolve("told"));
    try (RealCluster cluster = RealCluster.started()) {
      LocalNode victim = cluster.serviceNode(cluster.nodes().getFirst());
      try (ClusterClient client = cluster.client(victim)) {
        var _ =
            client.modify(
                "alerts",
                Xml.parse(
                    """
                    <alerts><alert id="log" path="%s">
                      <recipient id="log-to" value="%s"/></alert></alerts>\
                    """
                        .formatted(agent, told)));
        var _ =
            client.modify(
                "resources",
                Xml.parse(
                    """
                    <resources><clone id="markers">
                      <primitive id="marker" class="ocf" provider="systole" type="Dummy"/>
                    </clone></resources>\
                    """));
      }
      // A loss is noticed at once. So each node has to prove first that it knows the alert.
      for (LocalNode node : cluster.nodes()) {
        await(told, node, "resource " + node.name() + " marker start ok");
      }
      cluster.cutPower(victim);
      for (LocalNode node : cluster.nodes()) {
        if (!node.equals(victim)) {
          await(told, node, "node " + victim.name() + "   lost");
          await(told, node, "fencing " + victim.name() + "  reboot Operation reboot of ");
        }
      }
      // The alerts can precede the CIB's first change after the loss.
      var _ =
          cluster.awaitStatus(
              cluster.otherThan(victim),
              status ->
                  ResourcePlacementCheck.faults(status).isEmpty() && !hasService(status, victim),
              "the service on another node");
      LocalNode service = cluster.serviceNode(cluster.otherThan(victim));
      await(told, service, "resource " + service.name() + " " + DemoCib.SERVICE + " start ok");
    }
  }

  private static boolean hasService(ClusterStatus status, LocalNode node) {
    return status.resources().stream()
        .flatMap(top -> top.primitives().stream())
        .anyMatch(one -> one.id().equals(DemoCib.SERVICE) && one.active().containsKey(node.name()));
  }

  private static void await(Path folder, LocalNode node, String line)
      throws IOException, InterruptedException {
    Path file = folder.resolve(node.name());
    long deadline = System.nanoTime() + RealCluster.PATIENCE.toNanos();
    try (WatchService watch = folder.getFileSystem().newWatchService()) {
      var _ =
          folder.register(
              watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
      while (lines(file).stream().noneMatch(told -> told.startsWith(line))) {
        WatchKey key = watch.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        assertTrue(key != null, () -> node.name() + " has not reported: " + line);
        var _ = key.pollEvents();
        var _ = key.reset();
      }
    }
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
