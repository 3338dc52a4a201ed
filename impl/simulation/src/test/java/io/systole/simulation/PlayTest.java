package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Finding;
import io.systole.simulation.calls.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The plays themselves: they repeat, their steps are slow, and the world notices double runs. */
class PlayTest {

  private static final long MIGRATION = Layout.SUBJECTS.indexOf(Layout.Subject.MIGRATION);
  private static final long PROMOTION = Layout.SUBJECTS.indexOf(Layout.Subject.PROMOTION);

  @Test
  void theNameOfAPlayRepeatsIt() {
    List<Play> plays = Sweep.plays(MIGRATION);
    for (Play play : List.of(plays.get(1), plays.getLast())) {
      assertEquals(
          play.run(ImmutableSet.of()).report(),
          Play.parse(play.name()).run(ImmutableSet.of()).report());
    }
  }

  @Test
  void theEventComesAfterTheMachineHasMovedAndBeforeTheAgentReturns() {
    String story = Play.parse(MIGRATION + "/1/during/attribute").run(ImmutableSet.of()).report();
    assertTrue(
        story.matches("(?s).*> migrate_to.*has moved.*EVENT attribute.*< migrate_to.*"), story);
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
  void wrongNamesAreRefused() {
    for (String name : List.of("", "2/1/during", "2/99/during/none", "2/1/during/flood")) {
      assertThrows(IllegalArgumentException.class, () -> Play.parse(name));
    }
  }

  /** Returns the first finding if the source acts during the slow move to the target. */
  private static String activatedOnSource(long seed, String resource) {
    Scenario scenario = new Scenario(seed, false);
    RecordedCluster cluster = scenario.cluster();
    EventInjector events = new EventInjector(cluster);
    List<Finding> findings =
        cluster.judge(() -> {
          scenario.prepare(cluster, events);
          cluster
              .agents()
              .pace(call ->
                  call.is("migrate_to", "promote")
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
