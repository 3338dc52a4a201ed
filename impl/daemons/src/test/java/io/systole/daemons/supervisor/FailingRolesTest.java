package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.node.config.NodeConfiguration.Supervision;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Roles that fail soon after each start. */
class FailingRolesTest extends SupervisorSteps {

  @Test
  void standstillsAloneNeverMakeANodeGiveUp() {
    startAllUnderSystemd();
    long pid = 11;
    for (int i = 0; i < 2 * SupervisorLimits.FAILURES_IN_A_ROW; i++) {
      state =
          new SupervisorMachine()
              .step(state, new SupervisorEvent.StoodStill("controller", pid, now))
              .state();
      if (phase("controller") == RolePhase.KILLED) {
        step(exited("controller", pid));
        restartController(++pid);
      }
    }
    assertTrue(pid > 11, "no process was killed");
    assertEquals(NodePhase.UP, state.phase());
    assertEquals(RolePhase.RUNNING, phase("controller"));
  }

  @Test
  void aNodeGivesUpWhenARoleIsStuckForMoreThanAMinuteInARow() {
    startAllUnderSystemd();
    long begun = now;
    while (state.phase() == NodePhase.UP) {
      assertTrue(now - begun < 3 * SupervisorLimits.MINUTE, "the node has not given up");
      controllerHangs();
    }
    assertEquals(Optional.of(NodeStopReason.GIVE_UP), state.ending());
    assertTrue(now - begun > SupervisorLimits.MINUTE);

    state.roles().forEach(role -> step(exited(role.name(), role.pid())));
    SupervisorState away = state;
    long gaveUp = now;
    while (state.phase() == NodePhase.ABANDONED && now - gaveUp <= SupervisorLimits.STAY_AWAY) {
      tickWithAnswers();
    }
    assertEquals(SupervisorLimits.STAY_AWAY, now - gaveUp);

    state = away;
    step(new SupervisorEvent.StopAsked(true, now));
    assertEquals(NodePhase.ENDED, state.phase(), "an administrator need not wait");
  }

  @Test
  void aRoleThatWorksForAMinuteInBetweenMayBeStuckAnyNumberOfTimes() {
    startAll();
    for (int i = 0; i < 2 * SupervisorLimits.FAILURES_IN_A_ROW; i++) {
      for (long end = now + SupervisorLimits.MINUTE; now <= end; ) {
        tickWithAnswers("cib", "controller");
      }
      controllerHangs();
      assertEquals(NodePhase.UP, state.phase());
    }
  }

  @Test
  void aHangBeforeTheFirstAnswerCountsToo() {
    startAllUnderSystemd();
    step(exited("controller", 11));
    while (phase("controller") != RolePhase.SOUGHT) {
      tickWithAnswers("cib");
    }
    step(new SupervisorEvent.Found("controller", 12, now));
    assertEquals(RolePhase.STARTING, phase("controller"));
    controllerHangs();
    assertEquals(NodePhase.UP, state.phase());
    controllerHangs();
    assertEquals(Optional.of(NodeStopReason.GIVE_UP), state.ending());
  }

  @Test
  void aNodeStaysAwayAlsoIfARoleCrashesSoonAfterEachStart() {
    startAllUnderSystemd();
    for (long pid = 11; state.phase() == NodePhase.UP; pid++) {
      step(exited("controller", pid));
      if (state.phase() == NodePhase.UP) {
        restartController(pid + 1);
      }
    }
    step(exited("cib", 10));
    assertEquals(NodePhase.ABANDONED, state.phase());
    assertEquals(SupervisorLimits.STAY_AWAY, state.stopAt() - state.awake());
  }

  @ParameterizedTest
  @CsvSource({"70000, 120000", "200000, 40000", "-5000000, 120000"})
  void aNodeThatIsBackSoonAfterGivingUpPutsOffItsController(long ago, long rest) {
    step(new SupervisorEvent.GaveUpBefore(ago, now));
    long back = now;
    start("cib", 10);
    while (phase("controller") == RolePhase.RESTING && now - back <= rest) {
      tickWithAnswers("cib");
    }
    assertEquals(rest, now - back);
    assertEquals(RolePhase.SOUGHT, phase("controller"));
  }

  @Test
  void aNodeThatIsBackLateJoinsAtOnce() {
    step(new SupervisorEvent.GaveUpBefore(SupervisorLimits.RETURN_AFTER, now));
    start("cib", 10);
    assertEquals(RolePhase.SOUGHT, phase("controller"));
  }

  private void startAllUnderSystemd() {
    SupervisorLimits limits = SupervisorRole.limits(Supervision.DEFAULT, true);
    state = SupervisorState.initial(limits, "b1", ImmutableList.of("cib", "controller"));
    startAll();
  }

  private void restartController(long pid) {
    while (phase("controller") != RolePhase.SOUGHT) {
      tickWithAnswers("cib");
    }
    start("controller", pid);
  }

  /** The controller is silent until it is killed. Unless the node gives up, another is started. */
  private void controllerHangs() {
    long pid = state.role("controller").orElseThrow().pid();
    while (phase("controller") != RolePhase.KILLED) {
      tickWithAnswers("cib");
    }
    if (state.phase() == NodePhase.UP) {
      step(exited("controller", pid));
      restartController(pid + 1);
    }
  }

  private void tickWithAnswers(String... roles) {
    for (String role : roles) {
      step(new SupervisorEvent.Ponged(role, state.role(role).orElseThrow().pid(), "b1", now));
    }
    tick(LIMITS.tick());
  }
}
