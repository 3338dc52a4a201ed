package io.systole.simulation;

import static io.systole.simulation.ThreeNodes.SOON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promise 7 for controllers that nothing can kill, and for agents that hang in each boot. */
class HangsTest {

  /** The silence is noticed, an election or a round waits for the node, and it is fenced. */
  private static final Duration STATED_TIME = Duration.ofMinutes(3);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeWhoseControllerHangsInItsGroupIsFenced(boolean ofDc) throws Exception {
    ThreeNodes cluster = new ThreeNodes(Theme.SURVIVORS, "", "");
    cluster.run.runFor(SOON);
    SimNode dc = cluster.dc();
    SimNode sick = ofDc ? dc : dc == cluster.n3 ? cluster.n2 : cluster.n3;
    String boot = sick.runId();

    sick.pause(Role.CONTROLLER);

    cluster.await("the fencing", STATED_TIME, () -> !sick.isUp() || !sick.runId().equals(boot));
    assertEquals(1, cluster.world().fencings());
  }

  @Test
  void aControllerThatIsPausedForAMinuteCostsNoFencing() throws Exception {
    ThreeNodes cluster = new ThreeNodes(Theme.SURVIVORS, "", "");
    int starts = cluster.world().starts();

    cluster.run.chaos().pause(cluster.dc(), Role.CONTROLLER, Duration.ofMinutes(1));
    cluster.run.runFor(STATED_TIME);

    assertEquals(0, cluster.world().fencings());
    assertEquals(starts, cluster.world().starts());
  }

  @Test
  void aNodeWhoseAgentsHangIsLeftOffHoweverLongItsFencingsTake() throws Exception {
    ThreeNodes cluster = new ThreeNodes(Theme.STORM, "fencing-hold-period=30s", "");

    cluster.n3.health().fallSick(Sickness.AGENTS_HANG, Role.EXECUTOR);
    cluster.run.runFor(Duration.ofMinutes(15));

    assertEquals(4, cluster.world().fencings());
    assertFalse(cluster.n3.isUp());
  }

  @Test
  void aNodeThatWorksBetweenItsFencingsIsNotHeldBack() throws Exception {
    ThreeNodes cluster = new ThreeNodes(Theme.STORM, "fencing-hold-period=30s", "");
    for (int i = 0; i < 4; i++) {
      cluster.run.chaos().crash(cluster.n3);
      cluster.run.runFor(SOON);
      assertTrue(cluster.runsOn(cluster.n3));
    }
  }
}
