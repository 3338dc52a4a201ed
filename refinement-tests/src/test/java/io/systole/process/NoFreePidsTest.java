package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.systole.admin.access.ClusterClient;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * For a while the DC can make no thread. This needs root, and the cgroup controller {@code pids}.
 */
@Tag("lab")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class NoFreePidsTest {
  private static final Path PIDS = Path.of("/sys/fs/cgroup/pids");

  /** Longer than the interval of the health checks, and than the patience of the engine. */
  private static final Duration SHORTAGE = Duration.ofSeconds(15);

  @Test
  void noDaemonEndsAndTheNodeWorksAfterwards() throws Exception {
    Assumptions.assumeTrue(Files.isWritable(PIDS), "SKIPPED: " + PIDS + " can't be written");
    try (RealCluster cluster = RealCluster.started()) {
      LocalNode dc = cluster.dc(cluster.nodes().getFirst());
      // A monitor that can't be started would fail, as it does under Pacemaker.
      cluster.setProperty(dc, "maintenance-mode", "true");
      cluster.awaitIdle(dc);
      SortedMap<String, Long> before = cluster.processIds(dc);
      List<Long> all = new ArrayList<>(before.values());
      all.add(cluster.supervisor(dc).pid());

      withoutPids(all, cluster, dc);

      assertEquals(before, cluster.processIds(dc));
      assertEquals(dc, cluster.dc(cluster.otherThan(dc)));
      cluster.setProperty(dc, "after", "kept");
      cluster.awaitProperty(cluster.otherThan(dc), "after", "kept");
    }
  }

  private static void withoutPids(List<Long> processes, RealCluster cluster, LocalNode dc)
      throws Exception {
    Path home =
        PIDS.resolve(
            Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(":pids:/"))
                .map(line -> line.substring(line.indexOf('/') + 1))
                .findFirst()
                .orElseThrow());
    Path group = Files.createTempDirectory(home, "systole-test-");
    try {
      for (long pid : processes) {
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
      }
      Files.writeString(group.resolve("pids.max"), "1");
      long end = System.nanoTime() + SHORTAGE.toNanos();
      for (int round = 0; System.nanoTime() < end; round++) {
        try (ClusterClient client = cluster.client(dc);
            IpcClient scheduler =
                IpcClient.connect(
                    ClientOptions.of(dc.folder().resolve("run/scheduler.sock"), "test", "test"))) {
          assertEquals(
              "declined",
              scheduler
                  .request(Element.of("command").plus(Element.of("argument", "value", "")))
                  .name());
          assertEquals(processes.getLast(), client.supervisorPid());
        }
        cluster.setProperty(dc, "during", Integer.toString(round));
        cluster.awaitProperty(cluster.otherThan(dc), "during", Integer.toString(round));
      }
      assertNotEquals("max 0", Files.readString(group.resolve("pids.events")).strip());
    } finally {
      Files.writeString(group.resolve("pids.max"), "max");
      for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
        Files.writeString(home.resolve("cgroup.procs"), pid);
      }
      Files.delete(group);
    }
  }
}
