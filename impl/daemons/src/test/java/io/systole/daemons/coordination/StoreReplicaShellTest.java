package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.SnapshotFile;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.StoreServer;
import io.systole.daemons.runtime.ManualNode;
import io.systole.kernel.NodeName;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.Timeouts;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two real replicas with their files and connections. One goes on when the other's disk fails. */
@Timeout(value = Timeouts.HANG_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class StoreReplicaShellTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final String SETTINGS = "<coordination/>";

  private final MemoryCluster bus = new MemoryCluster();
  private Path folder;
  private StoreNode n1;
  private StoreNode n2;

  @BeforeEach
  void startReplicas(@TempDir Path temporary) throws Exception {
    folder = temporary;
    bus.keepUp(N1, N2);
    n1 = started("n1");
    n2 = started("n2");
    n1.awaitMembers(2);
    n2.awaitMembers(2);
  }

  @AfterEach
  void stopReplicas() {
    n1.close();
    n2.close();
  }

  @Test
  void aReplicaThatCannotWriteStaysOutUntilItsDiskIsRepaired() throws Exception {
    n1.put("k", "saved");
    Path obstacle = Files.createDirectories(nextJournal(n2).resolve("obstacle"));
    restoreOn(n1);
    n1.put("k", "without n2");
    n2.awaitMembers(0);
    assertTrue(n2.awaitReason(StoreHealth.Reason.OUT).contains("journal can't be used"));

    n2.timers().end("join");
    n1.put("k", "still without n2");
    // The second attempt is planned when the first has failed.
    n2.timers().await("join");
    n1.awaitMembers(1);

    Files.delete(obstacle);
    n2.timers().end("join");
    n2.awaitMembers(2);
    assertEquals("still without n2", n2.get("k"));
  }

  @Test
  void aLeaderWhoseDiskHangsLeavesAndComesBackOnlyWithAWorkingDisk() throws Exception {
    Runnable repair = n1.timers().block("journal");
    n2.put("k", "without n1");
    assertTrue(n1.awaitReason(StoreHealth.Reason.OUT).contains("not written in time"));
    n2.awaitMembers(1);

    repair.run();
    n1.awaitMembers(2);
    assertEquals("without n1", n1.get("k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"removed", "damaged", "put back"})
  void theNodeThatWentOnAloneNeedsConsentWithoutItsJournal(String fault) throws Exception {
    n1.put("k", "old");
    n2.close();
    n1.awaitMembers(1);
    byte[] backup = Files.readAllBytes(n1.journal());
    n1.put("k", "new");
    n1.close();
    switch (fault) {
      case "removed" -> Files.delete(n1.journal());
      case "damaged" -> {
        backup[30] ^= 1;
        Files.write(n1.journal(), backup);
      }
      default -> Files.write(n1.journal(), backup);
    }
    n1 = started("n1");
    n2 = started("n2");
    for (StoreNode node : List.of(n1, n2)) {
      node.await(() -> waitsWithAllReplicasLevel(node.server().condition()));
    }
    String text = n2.awaitReason(StoreHealth.Reason.NEEDS_CONSENT);
    assertTrue(text.contains("n1 is lost") && text.contains("systole store accept"), text);
    assertEquals(
        fault.equals("damaged"), Files.exists(n1.journal().resolveSibling("journal.damaged")));

    assertTrue(
        n2.onLoop(n2.server()::accept).get(Timeouts.HANG_SECONDS, TimeUnit.SECONDS)
            > 1_000_000_000);
    assertEquals("old", n1.get("k"));
  }

  @Test
  void aDivergedCopyIsKeptAsASnapshotAndReported() throws Exception {
    n1.put("k", "common");
    n1.close();
    n2.put("k", "on n2 alone");
    n2.close();
    bus.keepUp();
    n1 = started("n1");
    String _ = n1.awaitReason(StoreHealth.Reason.NEEDS_CONSENT);
    long _ = n1.onLoop(n1.server()::accept).get(Timeouts.HANG_SECONDS, TimeUnit.SECONDS);

    bus.keepUp(N1, N2);
    n2 = started("n2");
    n2.awaitMembers(2);
    assertEquals("common", n2.get("k"));
    Path kept = n2.journal().resolveSibling("displaced-3.snapshot");
    n2.await(() -> n2.server().condition().warnings().toString().contains(kept.toString()));
    try (InputStream in = Files.newInputStream(kept)) {
      assertEquals(
          "on n2 alone",
          SnapshotFile.read(in).keys().firstEntry().getValue().getValue().toStringUtf8());
    }
    Files.delete(kept);
    n2.await(() -> !n2.server().condition().warnings().toString().contains(kept.toString()));
  }

  @Test
  void theEngineCarriesNoMessagesOnceTheReplicasAreConnected() throws Exception {
    AtomicInteger multicasts = new AtomicInteger();
    bus.intercept(
        N1,
        message -> {
          multicasts.incrementAndGet();
          return message;
        });
    long end = System.nanoTime() + Timeouts.HANG.toNanos();
    for (int before = -1; before != multicasts.get(); ) {
      assertTrue(System.nanoTime() < end, "no direct connection");
      before = multicasts.get();
      n2.put("k", "v");
      assertEquals("v", n1.get("k"));
    }
  }

  @Test
  void withABlockedPortTheReplicasServeThroughTheEngineAndReportIt() throws Exception {
    n2.close();
    try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      bus.intercept(N1, message -> message.with("port", Integer.toString(deaf.getLocalPort())));
      n2 = started("n2");
      n2.awaitMembers(2);
      n2.put("k", "v");
      assertEquals("v", n1.get("k"));
      String remedy = "Open TCP port " + deaf.getLocalPort();
      n1.await(() -> n1.server().condition().warnings().toString().contains(remedy));
    }
  }

  private static boolean waitsWithAllReplicasLevel(StoreHealth condition) {
    return condition.waiting().filter(StoreHealth.Waiting::isLasting).isPresent()
        && condition.replicas().stream().allMatch(one -> one.term() > 0)
        && condition.replicas().stream()
                .map(one -> List.of(one.term(), one.index()))
                .distinct()
                .count()
            == 1;
  }

  private StoreNode started(String name) throws Exception {
    StoreNode node = new StoreNode(bus, name, folder, SETTINGS);
    node.join();
    return node;
  }

  /** Both replicas write a new file for a restore. */
  private static void restoreOn(StoreNode node) throws Exception {
    long _ =
        node.onLoop(() -> node.server().restore(node.server().committed()))
            .get(Timeouts.HANG_SECONDS, TimeUnit.SECONDS);
  }

  private static Path nextJournal(StoreNode node) {
    return node.journal().resolveSibling("journal.new");
  }

  @ParameterizedTest
  @CsvSource({
    "auto_tie_breaker: 1, false",
    "last_man_standing: 1, true",
    "allow_downscale: 1, true",
    "device {;model: net;votes: 1;}, false",
    "device {;model: net;}, true"
  })
  void theReplicaFollowsTheFileOfCorosync(String quorum, boolean shrinks, @TempDir Path own)
      throws Exception {
    Path conf = Files.writeString(own.resolve("corosync.conf"), ManualNode.nodelist(1, 1));
    ManualNode node = new ManualNode(own, ManualNode.COROSYNC + "<coordination/>");
    StoreServer server =
        new StoreReplicaShell(node, node.configuration().coordination().orElseThrow()).server();
    Files.writeString(
        conf, "quorum {\n" + quorum.replace(';', '\n') + "\n}\n" + ManualNode.nodelist(1, 3));
    node.rereadEngine();
    node.driver().settle();
    assertEquals(List.of("n1", "n2", "n3"), server.state().listing().getNodesList());
    assertEquals(shrinks, server.state().listing().getShrinks());
  }
}
