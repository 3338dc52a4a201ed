package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.edit.CibEdit;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All cluster nodes lose their power, while a remote node keeps its resource. */
class LostStatusTest {

  @ParameterizedTest
  @ValueSource(strings = {"always", "never"})
  void theResourceIsFoundBeforeItStartsElsewhere(String discovery) {
    Simulation run = new Simulation(SimulationOptions.of(0).quiet().with(Theme.REMOTE_NODES));
    run.boot();
    run.runFor(Duration.ofSeconds(60));
    // Only its stickiness keeps the database on r2.
    for (Element location :
        List.of(location("r2", "0").with("resource-discovery", discovery), location("n2", "102"))) {
      var _ =
          run.chaos().client().send(run.node("n1"), new CibEdit.Create("constraints", location));
    }
    run.runFor(Duration.ofSeconds(10));
    assertEquals("[r2]", run.cluster().world().runningOn("database").toString());

    run.nodes().values().forEach(run.power()::crash);
    run.nodes().values().forEach(run.power()::restore);
    run.runFor(Duration.ofSeconds(90));

    assertEquals("[r2]", run.cluster().world().runningOn("database").toString());
  }

  private static Element location(String node, String score) {
    return Element.of(
        "rsc_location", "id", "at-" + node, "rsc", "database", "node", node, "score", score);
  }
}
