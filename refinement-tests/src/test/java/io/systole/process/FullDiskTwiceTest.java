package io.systole.process;

import static io.systole.process.RealCluster.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.access.ClusterClient;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A start that hangs on a node with a full disk does not outlive its executor. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("lab")
final class FullDiskTwiceTest {
  /** On one node its start waits for the file {@code go}. Dummy does the rest. */
  private static final String SLOW_START =
      """
      #!/bin/sh
      . "$SYSTOLE_HOME/agents/lib/agent.sh"
      if [ "$1 $SYSTOLE_NODE" = "start @node" ]; then
        echo $$ >>'@folder/waiting'
        note start
        while [ ! -e '@folder/go' ]; do sleep 0.1; done
        note started
        exit 0
      fi
      exec "$SYSTOLE_HOME/agents/ocf/systole/Dummy" "$@"
      """;

  private static final String RESOURCE =
      """
      <configuration>
        <resources><primitive id="slow" class="ocf" provider="test" type="SlowStart">
          <operations><op id="slow-start" name="start" interval="0s" timeout="15s"/></operations>
        </primitive></resources>
        <constraints><rsc_location id="slow-there" rsc="slow" node="@node" score="1000"/></constraints>
      </configuration>
      """;

  @TempDir private Path folder;

  @Test
  void theResourceRunsOnce() throws Exception {
    try (RealCluster cluster = RealCluster.prepared()) {
      LocalNode node = cluster.nodes().getLast();
      install(cluster, node);
      Path state = Files.createDirectories(node.folder().resolve("state"));
      Assumptions.assumeTrue(
          run("mount", "-t", "tmpfs", "-o", "size=2m", "tmpfs", state.toString()) == 0,
          "SKIPPED: a small file system can be mounted by root alone");
      try {
        cluster.start();
        int _ = run("sh", "-c", "cat /dev/zero >\"$0\" 2>/dev/null", state + "/ballast");
        killExecutorDuringStart(cluster, node);
        letStartsEnd();
        cluster.assertNothingRanTwice();
      } finally {
        cluster.cutPower(node);
        assertEquals(0, run("umount", "-l", state.toString()));
      }
    }
  }

  private void install(RealCluster cluster, LocalNode slow) throws IOException {
    Path agent = Files.createDirectories(folder.resolve("resource.d/test")).resolve("SlowStart");
    Files.writeString(
        agent, SLOW_START.replace("@node", slow.name()).replace("@folder", folder.toString()));
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.createFile(folder.resolve("waiting"));
    for (LocalNode node : cluster.nodes()) {
      Files.writeString(
          node.configuration(),
          Files.readString(node.configuration())
              .replace(
                  "</systole>",
                  "<agents ocf='/usr/lib/ocf'/><agents ocf='" + folder + "'/></systole>"));
    }
  }

  private static void killExecutorDuringStart(RealCluster cluster, LocalNode node)
      throws Exception {
    LocalNode other = cluster.otherThan(node);
    try (ClusterClient client = cluster.client(other)) {
      client.modify("configuration", Xml.parse(RESOURCE.replace("@node", node.name())));
    }
    RealCluster.awaitText(cluster.layout().agentLog(), " slow start ");
    RealCluster.signal(cluster.process(node, "executor"), "KILL");
    RealCluster.awaitText(cluster.layout().agentLog(), " slow started ");
  }

  private void letStartsEnd() throws Exception {
    Files.createFile(folder.resolve("go"));
    for (String pid : Files.readAllLines(folder.resolve("waiting"))) {
      ProcessHandle.of(Long.parseLong(pid))
          .filter(agent -> agent.info().command().isPresent())
          .ifPresent(RealCluster::awaitEnd);
    }
  }
}
