package io.systole.process;

import static io.systole.process.RealCluster.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.demo.local.ResourcePlacementCheck;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Disks that are full and files that are damaged, on a real node of a real cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("lab")
final class StorageFaultsTest {

  private RealCluster cluster;
  private LocalNode node;
  private LocalNode other;
  private Path state;
  private boolean mounted;

  @SuppressWarnings("NullAway.Init")
  StorageFaultsTest() {}

  @BeforeAll
  void start() throws IOException, InterruptedException, AdminException {
    cluster = RealCluster.withProcessPerRole();
    node = cluster.nodes().get(2);
    other = cluster.nodes().getFirst();
    state = Files.createDirectories(node.folder().resolve("state"));
    mounted = run("mount", "-t", "tmpfs", "-o", "size=2m", "tmpfs", state.toString()) == 0;
    cluster.start();
  }

  @AfterAll
  void stop() throws IOException, InterruptedException {
    if (cluster == null) {
      return;
    }
    try {
      if (mounted) {
        cluster.cutPower(node);
        assertEquals(0, run("umount", state.toString()), "nothing is left mounted");
      }
    } finally {
      cluster.close();
    }
  }

  @Test
  void aNodeWithATruncatedCibStartsFromItsNewestGoodOneAndCatchesUp()
      throws IOException, InterruptedException, AdminException {
    ProcessHandle supervisor = cluster.supervisor(node);
    try (ClusterClient client = cluster.client(node)) {
      client.stopNode();
    }
    RealCluster.awaitEnd(supervisor);
    cluster.setProperty(other, "while-away", "kept");
    Path newest = newestCib(node);
    truncate(newest);

    cluster.awaitDaemons(node, cluster.powerOn(node));

    cluster.awaitAllRun(other);
    cluster.awaitAllRun(node);
    assertEquals(Optional.of("kept"), cluster.property(node, "while-away"));
    try (Stream<Path> files = Files.list(newest.getParent())) {
      assertTrue(
          files.anyMatch(file -> file.getFileName().toString().contains("damaged")),
          "the damaged file is kept aside");
    }
    cluster.awaitLog(node, "cib", "is damaged and is kept aside");
    cluster.assertNothingRanTwice();
  }

  @Test
  void aNodeWithAFullDiskIsToldAndCatchesUpWhenThereIsRoom()
      throws IOException, InterruptedException, AdminException {
    Assumptions.assumeTrue(mounted, "SKIPPED: a small file system can be mounted by root alone");
    Path ballast = state.resolve("ballast");
    try {
      fillUntilTold(ballast, "cib", "the CIB can't be saved");
      cluster.setProperty(other, "while-full", "kept");
      assertFalse(cluster.status(other).nodes().isEmpty());
      cluster.awaitLog(node, "cib", "free space there");
      fillUntilTold(ballast, "supervisor", "health of disk is red: No space left");
    } finally {
      Files.deleteIfExists(ballast);
    }

    cluster.setProperty(other, "with-room", "kept");
    cluster.awaitStatus(
        node, status -> ResourcePlacementCheck.faults(status).isEmpty(), "everything running");
    assertEquals(Optional.of("kept"), cluster.property(node, "while-full"));
    assertEquals(Optional.of("kept"), cluster.property(node, "with-room"));
    cluster.assertNothingRanTwice();
  }

  /**
   * Takes all space again and again, until the role's log has the text. Once is not enough: a save
   * that is under way gives room back, by removing an old CIB or its own unfinished file.
   */
  private void fillUntilTold(Path ballast, String role, String text)
      throws IOException, InterruptedException, AdminException {
    long deadline = System.nanoTime() + RealCluster.PATIENCE.toNanos();
    for (int round = 0; !RealCluster.logSays(node, role, text); round++) {
      assertTrue(System.nanoTime() < deadline, () -> role + " does not say: " + text);
      int _ = run("sh", "-c", "cat /dev/zero >> '" + ballast + "' 2>/dev/null");
      cluster.setProperty(other, "filling", role + round);
      cluster.awaitProperty(node, "filling", role + round);
    }
  }

  private static Path newestCib(LocalNode node) throws IOException {
    try (Stream<Path> files = Files.walk(node.folder().resolve("state"))) {
      List<Path> cibs =
          files.filter(file -> file.getFileName().toString().matches("cib-\\d+\\.xml")).toList();
      return cibs.stream()
          .max(Comparator.comparingLong(StorageFaultsTest::generation))
          .orElseThrow(() -> new AssertionError("no CIB is stored below " + node.folder()));
    }
  }

  private static long generation(Path file) {
    return Long.parseLong(file.getFileName().toString().replaceAll("\\D", ""));
  }

  private static void truncate(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(channel.size() / 2);
    }
  }
}
