package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.simulation.calls.Finding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service breaks three times, at different points of its monitor's interval. */
final class WatchedServicesTest {

  @ParameterizedTest
  @ValueSource(strings = {"0,watched", "4,promotable,watched", "9,from-remote,watched", "0"})
  void onlyAWatchedServiceIsAlwaysBackBeforeItsInterval(String scenario) {
    RecordedCluster cluster = Scenario.parse(scenario).cluster();
    EventInjector events = new EventInjector(cluster);
    World world = cluster.run().cluster().world();
    boolean[] always = {true};

    List<Finding> findings =
        cluster.judge(() -> {
          Scenario.prepare(cluster, events);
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
    assertEquals(cluster.layout().has(Feature.WATCHED), always[0]);
  }
}
