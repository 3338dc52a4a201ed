package io.systole.cluster.corosync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cluster.EngineContract;
import io.systole.cluster.EngineHarness;
import io.systole.cluster.group.QuorumPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The contract, on nodes of the lab with a real Corosync. Test classes run side by side, so only
 * this one may use the lab.
 */
@Tag("lab")
final class CorosyncEngineTest extends EngineContract {

  /** Corosync counts by its own rules: a majority, or two nodes of which either may act. */
  @Override
  protected EngineHarness cluster(QuorumPolicy quorum, List<String> nodes) throws Exception {
    if (quorum.expectedVotes() != nodes.size()) {
      throw new IllegalArgumentException("the lab's nodes have one vote each");
    }
    return new LabHarness(Lab.find(), nodes);
  }

  /** The token time is 500 ms. */
  @Test
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aNewDaemonRestoresTheConfiguredTimeOnlyAfterItsOwnerHasEnded() throws Exception {
    Lab lab = Lab.find();
    try {
      lab.up(2, List.of("node1", "node2"));
      lab.run("on", "node1");
      Process owner = lab.startJava("node1", ConsensusProbe.class.getName(), "700");
      assertEquals("1000", timeAfterStart(owner));
      assertEquals("1000", timeAfterStart(lab.startJava("node1", ConsensusProbe.class.getName())));
      owner.getOutputStream().close();
      assertTrue(owner.waitFor(1, TimeUnit.MINUTES));
      assertEquals("700", timeAfterStart(lab.startJava("node1", ConsensusProbe.class.getName())));
    } finally {
      lab.down();
    }
  }

  private static String timeAfterStart(Process daemon) throws Exception {
    return daemon.inputReader(StandardCharsets.UTF_8).readLine();
  }
}
