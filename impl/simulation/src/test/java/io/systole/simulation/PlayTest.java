package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Finding;
import io.systole.simulation.calls.Service;
import io.systole.testing.seeds.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plays themselves: they repeat, their steps are slow, and the world notices double runs. */
class PlayTest {

  private static final String MIGRATION = "0,migrates";
  private static final String PROMOTION = "0,promotable";

  private static final String MIGRATE_TO =
      MIGRATION + "/migrate_to:app@" + Scenario.parse(MIGRATION).layout().source();

  @Test
  void theNameOfAPlayRepeatsIt() {
    Play play = Sweep.of(Scenario.parse(MIGRATION)).drawn(new Draws(0));
    assertEquals(
        play.run(ImmutableSet.of()).report(),
        Play.parse(play.name()).run(ImmutableSet.of()).report());
  }

  @Test
  void theNameOfAScenarioHasAllItsFeatures() {
    for (long seed : Seeds.range(50, 1000).toArray()) {
      Scenario scenario = Scenario.drawn(seed);
      assertEquals(scenario, Scenario.parse(scenario.name()));
    }
  }

  @Test
  void anEventThatFindsNothingToActOnIsInNoPair() {
    Verdict verdict = Play.parse("0/none/before/lose:n1+kill-cib:n1").run(ImmutableSet.of());
    assertTrue(verdict.extent().pairs().contains("single at lose"));
    assertFalse(verdict.extent().pairs().contains("single at kill-cib"));
  }

  @ParameterizedTest
  @CsvSource({"late, has moved.*EVENT attribute", "early, EVENT attribute.*has moved"})
  void theMachineMovesBeforeOrAfterTheEvent(String moment, String order) {
    String story =
        Play.parse(MIGRATE_TO + "/" + moment + "/attribute").run(ImmutableSet.of()).report();
    assertTrue(story.matches("(?s).*> migrate_to.*" + order + ".*< migrate_to.*"), story);
  }

  @Test
  void aStartBesideAMovedMachineIsFound() {
    assertEquals(Promise.RUNS_ONCE.name(), activatedOnSource(MIGRATION, Layout.APP));
  }

  @Test
  void aSecondPrimaryIsFound() {
    assertEquals(
        Promise.RUNS_ONCE.name(), activatedOnSource(PROMOTION, Service.promoted(Layout.APP)));
  }

  @Test
  void anInstanceBeyondTheLimitIsFound() {
    assertEquals(Promise.RUNS_ONCE.name(), activatedOnSource("0,clone", Layout.APP));
  }

  @Test
  void wrongNamesAreRefused() {
    for (String name :
        List.of(
            "",
            "0/none/late",
            "0/nap/late/none",
            "0/none/late/flood",
            "0/none/late/lose:r1",
            "0,clone,migrates/none/late/none")) {
      assertThrows(IllegalArgumentException.class, () -> Play.parse(name));
    }
  }

  /** Returns the first finding if the source acts during the slow move to the target. */
  private static String activatedOnSource(String name, String resource) {
    Scenario scenario = Scenario.parse(name);
    RecordedCluster cluster = scenario.cluster();
    EventInjector events = new EventInjector(cluster);
    List<Finding> findings =
        cluster.judge(() -> {
          Scenario.prepare(cluster, events);
          cluster
              .agents()
              .pace(call ->
                  call.is("migrate_to", "promote", "start")
                      ? new RecordedAgents.Pace(RecordedAgents.LONGEST, true, 100)
                      : RecordedAgents.Pace.QUICK);
          scenario.begin(events);
          cluster.runFor(Duration.ofMinutes(2));
          cluster
              .run()
              .cluster()
              .world()
              .startBegun(new NodeName(scenario.layout().source()), resource);
        });
    return findings.getFirst().kind();
  }
}
