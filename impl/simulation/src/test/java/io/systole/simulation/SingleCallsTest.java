package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Storms in which no remote node is joined, so that both ends use Pacemaker's protocol. */
@Tag("slow")
class SingleCallsTest {

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2})
  void aStormKeepsAllPromises(long seed) {
    Simulation run = new Simulation(SimulationOptions.of(seed, 3).with(Theme.REMOTE_NODES));
    assertFalse(run.cluster().remotes().isEmpty());
    run.cluster().remotes().values().forEach(RemoteNode::ignoreJoins);

    assertTrue(run.run().activity().starts() > 0);
  }
}
