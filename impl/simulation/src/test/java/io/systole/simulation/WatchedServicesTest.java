package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.simulation.calls.Finding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service breaks three times, at different points of its monitor's interval. */
final class WatchedServicesTest {

  /** Scenario 0 runs the service on a cluster node, 4 promotes it, and 9 has a remote node. */
  @ParameterizedTest
  @CsvSource({"0, true", "4, true", "9, true", "0, false"})
  void onlyAWatchedServiceIsAlwaysBackBeforeItsInterval(long scenario, boolean watched) {
    Layout drawn = Layout.drawn(scenario);
    RecordedCluster cluster =
        new RecordedCluster(watched ? drawn.watched() : drawn, SimulationOptions.of(0).quiet());
    EventInjector events = new EventInjector(cluster);
    World world = cluster.run().cluster().world();
    boolean[] always = {true};

    List<Finding> findings =
        cluster.judge(() -> {
          new Scenario(scenario, false).prepare(cluster, events);
          for (int offset = 0; offset < 9; offset += 3) {
            cluster.awaitRest();
            cluster.runFor(Duration.ofSeconds(offset));
            int starts = world.starts();
            events.inject(new Event(Event.Type.BREAK, Layout.APP));
            assertFalse(cluster.isAtSource() && offset == 0, "the fault has had no effect");
            cluster.runFor(Duration.ofSeconds(6));
            always[0] &= world.starts() > starts;
          }
          cluster.awaitRest();
        });

    assertEquals(List.of(), findings);
    assertEquals(watched, always[0]);
  }
}
