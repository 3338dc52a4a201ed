package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.local.LocalBus;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Promise 7 for the store: one node goes on when the disk of the other fails or hangs. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoreGroupTest {
  private final LocalBus bus = new LocalBus();
  private StoreNode n1;
  private StoreNode n2;

  @BeforeEach
  void startReplicas(@TempDir Path folder) throws Exception {
    n1 = new StoreNode(bus, "n1", folder, "<coordination/>");
    n2 = new StoreNode(bus, "n2", folder, "<coordination/>");
    n1.join();
    n2.join();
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
    fillJournals();
    Path obstacle = Files.createDirectory(nextJournal(n2));
    n1.put("k", "without n2");
    n2.awaitMembers(0);
    n2.timers.end("join");
    n1.put("k", "still without n2");
    // The second attempt is planned when the first has failed.
    n2.timers.await("join");
    n1.awaitMembers(1);
    Files.delete(obstacle);
    n2.timers.end("join");
    n2.awaitMembers(2);
    assertEquals("still without n2", n2.get("k"));
  }

  @Test
  void aLeaderWhoseDiskHangsLeavesAndComesBackOnlyWithAWorkingDisk() throws Exception {
    fillJournals();
    Path pipe = nextJournal(n1);
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    var _ = n2.onLoop(() -> n2.calls.put(StoreNode.putting("k", "hangs")));
    hangUntilTheLimit(pipe);
    n2.put("k", "without n1");
    n1.timers.end("join");
    hangUntilTheLimit(pipe);
    n2.awaitMembers(1);
    Files.delete(pipe);
    n1.timers.end("join");
    n1.awaitMembers(2);
    assertEquals("without n1", n1.get("k"));
  }

  /** The journal is larger than the pipe, so its write hangs while nobody reads on. */
  private void hangUntilTheLimit(Path pipe) throws Exception {
    try (InputStream disk = Files.newInputStream(pipe)) {
      assertTrue(disk.read() >= 0);
      n1.timers.end("time limit");
      n1.timers.await("join");
      n1.awaitMembers(0);
    }
  }

  /** After this both replicas make their next write into a new file. */
  private void fillJournals() throws Exception {
    while (Files.size(n1.journal()) < 8 << 20) {
      n1.put("large", "x".repeat(1_200_000));
    }
  }

  private static Path nextJournal(StoreNode node) {
    return node.journal().resolveSibling("journal.new");
  }
}
