package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.testing.roles.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurrentConfigurationTest {

  private final BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
  @TempDir private Path folder;
  private Path conf;
  private CurrentConfiguration current;

  @BeforeEach
  void start() throws Exception {
    conf = Files.writeString(folder.resolve("corosync.conf"), ManualNode.nodelist(1, 2));
    current = new CurrentConfiguration(new ManualNode(folder, ManualNode.COROSYNC).configuration());
    current.onChange(() -> sizes.add(current.get().engine().members().size()));
  }

  @AfterEach
  void stop() {
    current.close();
  }

  /** The interval at which the file is read anyway does not end during the test. */
  @Test
  void aFileThatIsWrittenOrReplacedCountsAtOnce() throws Exception {
    current.follow(Duration.ofDays(1), Duration.ofNanos(1));
    for (int nodes = 3; nodes <= 4; nodes++) {
      Files.writeString(conf, ManualNode.nodelist(1, nodes));
      assertEquals(nodes, sizes.poll(Timeouts.HANG_SECONDS, TimeUnit.SECONDS));
    }
    Path next = Files.writeString(folder.resolve("run/next"), ManualNode.nodelist(1, 1));
    Files.move(next, conf, StandardCopyOption.ATOMIC_MOVE);
    assertEquals(1, sizes.poll(Timeouts.HANG_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void aFileThatIsUnfinishedOrLacksThisNodeChangesNothing() throws Exception {
    for (String text :
        List.of("", "nodelist {\n", ManualNode.nodelist(2, 4), ManualNode.nodelist(1, 2))) {
      Files.writeString(conf, text);
      current.reread();
    }
    Files.delete(conf);
    current.reread();
    assertEquals(List.of(), List.copyOf(sizes));
  }

  @Test
  void aMistakeInTheNodesOwnFileHidesNoChange() throws Exception {
    Files.writeString(current.get().file(), "<systole");
    Files.writeString(conf, ManualNode.nodelist(1, 3));
    current.reread();
    assertEquals(3, sizes.poll());
  }
}
