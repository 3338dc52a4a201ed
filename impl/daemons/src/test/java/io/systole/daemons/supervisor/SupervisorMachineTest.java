package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Sequences of events, checked step by step. */
class SupervisorMachineTest extends SupervisorSteps {

  @Test
  void rolesAreStartedOneAfterAnother() {
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Find("cib")), step(new SupervisorEvent.Began(now)));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Launch("cib")),
        step(new SupervisorEvent.Missed("cib", now)));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Ping("cib")),
        step(new SupervisorEvent.Launched("cib", 10, now)));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Find("controller")),
        acts(step(new SupervisorEvent.Ponged("cib", 10, "b1", now))));
  }

  @Test
  void theControllerWaitsForAllAndAllWaitForTheFirst() {
    state =
        SupervisorState.initial(
            LIMITS, "b1", ImmutableList.of("messaging", "cib", "fencer", "controller"));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Find("messaging")),
        step(new SupervisorEvent.Began(now)));
    step(new SupervisorEvent.Missed("messaging", now));
    step(new SupervisorEvent.Launched("messaging", 10, now));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Find("cib"), new SupervisorEffect.Find("fencer")),
        acts(step(new SupervisorEvent.Ponged("messaging", 10, "b1", now))));
    start("fencer", 11);
    assertEquals(RolePhase.DOWN, phase("controller"));
    start("cib", 12);
    assertEquals(RolePhase.SOUGHT, phase("controller"));
  }

  @Test
  void aRoleThatAnswersIsLeftInPeaceAndHasTheWholeTimeoutAfterwards() {
    beginWithOneRole(new SupervisorLimits(5_000, 30_000, 60_000, 10_000, 300_000, 3, 0, 0));
    start("cib", 10);
    for (int second = 1; second < 34; second++) {
      now += 1_000;
      assertEquals(
          second < 4 ? ImmutableList.of() : ImmutableList.of(new SupervisorEffect.Ping("cib")),
          acts(step(new SupervisorEvent.Ticked(now))),
          "after " + second + " s");
    }
    step(new SupervisorEvent.Ticked(now + 1_000));
    assertEquals(RolePhase.STUCK, phase("cib"));
  }

  @Test
  void aCalmNodeIsLookedAtOncePerPingAndASilentRoleEachSecond() {
    beginWithOneRole(new SupervisorLimits(5_000, 30_000, 60_000, 10_000, 300_000, 3, 0, 0));
    assertEquals(1_000, SupervisorTickHandler.untilNextLook(state));
    start("cib", 10);
    assertEquals(5_000, SupervisorTickHandler.untilNextLook(state));
    assertEquals(ImmutableList.of(new SupervisorEffect.Ping("cib")), tick(5_000));
    for (int second = 6; second < 34; second++) {
      assertEquals(1_000, SupervisorTickHandler.untilNextLook(state));
      tick(1_000);
      assertEquals(RolePhase.RUNNING, phase("cib"));
    }
    tick(1_000);
    assertEquals(RolePhase.STUCK, phase("cib"));
  }

  @Test
  void aNodeWithAWatchdogIsNeverCalm() {
    beginWithOneRole(new SupervisorLimits(3_000, 7_000, 60_000, 10_000, 300_000, 3, 15_000, 0));
    start("cib", 10);
    assertEquals(1_000, SupervisorTickHandler.untilNextLook(state));
  }

  @Test
  void aRoleThatIsThereIsAdopted() {
    step(new SupervisorEvent.Began(now));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Ping("cib")),
        acts(step(new SupervisorEvent.Found("cib", 77, now))));
    step(new SupervisorEvent.Ponged("cib", 77, "b1", now));
    assertEquals(RolePhase.RUNNING, phase("cib"));
  }

  @Test
  void aRoleThatEndsIsStartedAtOnceAndThenAfterPauses() {
    startAll();
    assertEquals(ImmutableList.of(new SupervisorEffect.Find("cib")), acts(step(exited("cib", 10))));
    start("cib", 12);
    assertEquals(ImmutableList.of(), acts(step(exited("cib", 12))));
    assertEquals(RolePhase.RESTING, phase("cib"));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Find("cib"), new SupervisorEffect.Ping("controller")),
        tick(100));
  }

  @Test
  void aRoleThatRanLongIsStartedAtOnceAgain() {
    startAll();
    step(exited("cib", 10));
    start("cib", 12);
    for (int i = 0; i < 61; i++) {
      tick(1_000);
      step(new SupervisorEvent.Ponged("cib", 12, "b1", now));
      step(new SupervisorEvent.Ponged("controller", 11, "b1", now));
    }
    assertEquals(ImmutableList.of(new SupervisorEffect.Find("cib")), acts(step(exited("cib", 12))));
  }

  @Test
  void aRoleThatIsSilentIsKilledAfterItsStacksWereWritten() {
    startAll();
    ImmutableList<SupervisorEffect> acts = ImmutableList.of();
    for (int i = 0; i < 30; i++) {
      step(new SupervisorEvent.Ponged("controller", 11, "b1", now));
      acts = tick(1_000);
    }
    assertTrue(acts.contains(new SupervisorEffect.DumpStacks("cib", 10)), acts::toString);
    assertTrue(!tick(1_000).contains(new SupervisorEffect.Kill("cib", 10)));
    assertTrue(tick(1_000).contains(new SupervisorEffect.Kill("cib", 10)));
    assertEquals(ImmutableList.of(new SupervisorEffect.Find("cib")), acts(step(exited("cib", 10))));
  }

  @Test
  void aSupervisorThatWasPausedBlamesNobody() {
    startAll();
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Ping("cib"), new SupervisorEffect.Ping("controller")),
        tick(3_600_000));
  }

  @Test
  void anOrderlyStopAsksTheControllerAndGoesBackwards() {
    startAll();
    assertEquals(
        ImmutableList.of(new SupervisorEffect.AskLeave()),
        acts(step(new SupervisorEvent.StopAsked(true, now))));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("controller", 11)),
        acts(step(new SupervisorEvent.LeaveEnded(true, "", now))));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("cib", 10)),
        acts(step(exited("controller", 11))));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.End(NodeStopReason.STOP)),
        acts(step(exited("cib", 10))));
    assertEquals(Optional.of(SupervisorRefusal.ENDED), refusal(new SupervisorEvent.Ticked(now)));
  }

  @Test
  void aControllerThatFailsWhileTheNodeLeavesIsAskedAgain() {
    startAll();
    step(new SupervisorEvent.StopAsked(true, now));
    step(exited("controller", 11));
    step(new SupervisorEvent.LeaveEnded(false, "it has gone", now));
    start("controller", 13);
    assertTrue(state.leaveAsked());
    assertEquals(NodePhase.LEAVING, state.phase());
  }

  @Test
  void aControllerWithoutAConnectionIsAskedAgainAtTheNextTick() {
    startAll();
    step(new SupervisorEvent.StopAsked(true, now));
    assertEquals(
        ImmutableList.of(), acts(step(new SupervisorEvent.LeaveEnded(false, "no link", now))));
    assertTrue(
        acts(step(new SupervisorEvent.Ticked(now))).contains(new SupervisorEffect.AskLeave()));
  }

  @Test
  void aClusterThatDoesNotLetGoIsLeftAnyway() {
    startAll();
    step(new SupervisorEvent.StopAsked(true, now));
    ImmutableList<SupervisorEffect> acts = ImmutableList.of();
    for (int i = 0; i < 300; i++) {
      step(new SupervisorEvent.Ponged("cib", 10, "b1", now));
      step(new SupervisorEvent.Ponged("controller", 11, "b1", now));
      acts = tick(1_000);
    }
    assertTrue(acts.contains(new SupervisorEffect.Terminate("controller", 11)), acts::toString);
  }

  @Test
  void aRoleThatDoesNotStopIsKilled() {
    startAll();
    step(new SupervisorEvent.StopAsked(false, now));
    ImmutableList.Builder<SupervisorEffect> acts = ImmutableList.builder();
    for (int i = 0; i < 12; i++) {
      acts.addAll(tick(1_000));
    }
    assertTrue(acts.build().contains(new SupervisorEffect.Kill("controller", 11)));
  }

  @Test
  void anotherBuildReplacesTheRolesAndLeavesResourcesAndEngine() {
    startWithEngine();
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("controller", 11)), replaced("cib", 10));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Finish("executor", 9)), replaced("controller", 11));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("executor", 9)),
        step(new SupervisorEvent.Finished("executor", 9, now)));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.End(NodeStopReason.NEW_BUILD)),
        replaced("executor", 9));
    assertEquals(RolePhase.RUNNING, phase("messaging"));
  }

  @Test
  void anOperationThatDoesNotEndDelaysAnotherBuildByTheStopTimeout() {
    startWithEngine();
    replaced("cib", 10);
    replaced("controller", 11);
    for (int i = 0; i < 9; i++) {
      tick(1_000);
    }
    assertEquals(RolePhase.FINISHING, phase("executor"));
    assertTrue(tick(1_000).contains(new SupervisorEffect.Terminate("executor", 9)));
  }

  @Test
  void aStopWinsOverAnotherBuild() {
    startWithEngine();
    replaced("cib", 10);
    step(new SupervisorEvent.StopAsked(true, now));
    replaced("controller", 11);
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("messaging", 8)), replaced("executor", 9));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.End(NodeStopReason.STOP)), replaced("messaging", 8));
  }

  @Test
  void anEngineOfAnOlderBuildStays() {
    startWithEngine();
    assertEquals(ImmutableList.of(), step(new SupervisorEvent.Ponged("messaging", 8, "b0", now)));
  }

  @Test
  void rolesOfAnOlderBuildAreReplacedBySomeOfTheSupervisors() {
    step(new SupervisorEvent.Began(now));
    step(new SupervisorEvent.Found("cib", 77, now));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("cib", 77)),
        acts(step(new SupervisorEvent.Ponged("cib", 77, "b0", now))));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Find("cib")),
        acts(
            step(
                new SupervisorEvent.Exited("cib", 77, "b1", RoleProcessExit.of("it ended"), now))));
    assertEquals(NodePhase.UP, state.phase());
  }

  @Test
  void tooManyRestartsEndTheNodeAtOnce() {
    startAll();
    long pid = 10;
    for (int i = 0; i < LIMITS.restartsPerMinute(); i++) {
      step(exited("cib", pid));
      tick(500);
      pid = 20L + i;
      start("cib", pid);
    }
    assertEquals(
        ImmutableList.of(
            new SupervisorEffect.RememberGivingUp(), new SupervisorEffect.Kill("controller", 11)),
        acts(step(exited("cib", pid))));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.End(NodeStopReason.GIVE_UP)),
        acts(step(exited("controller", 11))));
  }

  @Test
  void aRoleThatNeverLastsEndsTheNodeWhateverItsPace() {
    state =
        SupervisorState.initial(
            new SupervisorLimits(1_000, 600_000, 60_000, 10_000, 300_000, 20, 0, 0),
            "b1",
            ImmutableList.of("cib", "controller"));
    startAll();
    long pid = 10;
    for (int i = 0; i < SupervisorLimits.FAILURES_IN_A_ROW; i++) {
      step(exited("cib", pid));
      for (int ticks = 0; ticks < 10; ticks++) {
        tick(500);
      }
      pid = 20L + i;
      start("cib", pid);
    }
    assertEquals(NodePhase.UP, state.phase());
    step(exited("cib", pid));
    assertEquals(NodePhase.ABANDONED, state.phase());
  }

  @Test
  void aRoleThatIsMisconfiguredIsNotStartedAgain() {
    startAll();
    RoleProcessExit end = new RoleProcessExit("exit status 78", true);
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Kill("controller", 11)),
        acts(step(new SupervisorEvent.Exited("cib", 10, "b1", end, now))));
    assertEquals(0, state.role("cib").orElseThrow().restarts());
    assertEquals(
        ImmutableList.of(new SupervisorEffect.End(NodeStopReason.MISCONFIGURED)),
        acts(step(exited("controller", 11))));
  }

  @Test
  void aProcessThatComesUpWhileTheNodeStopsIsStopped() {
    step(new SupervisorEvent.Began(now));
    step(new SupervisorEvent.Missed("cib", now));
    assertEquals(ImmutableList.of(), acts(step(new SupervisorEvent.StopAsked(true, now))));
    assertTrue(
        step(new SupervisorEvent.Launched("cib", 10, now))
            .contains(new SupervisorEffect.Terminate("cib", 10)));
  }

  @Test
  void whatIsNotExpectedIsRefusedByName() {
    startAll();
    assertEquals(
        Optional.of(SupervisorRefusal.UNKNOWN_ROLE),
        refusal(new SupervisorEvent.Missed("nobody", now)));
    assertEquals(
        Optional.of(SupervisorRefusal.OTHER_PROCESS),
        refusal(new SupervisorEvent.Ponged("cib", 99, "b1", now)));
    assertEquals(Optional.of(SupervisorRefusal.OTHER_PROCESS), refusal(exited("cib", 99)));
    assertEquals(
        Optional.of(SupervisorRefusal.OUT_OF_PHASE),
        refusal(new SupervisorEvent.LeaveEnded(true, "", now)));
    assertEquals(
        Optional.of(SupervisorRefusal.OUT_OF_PHASE),
        refusal(new SupervisorEvent.Launched("cib", 99, now)));
  }

  @Test
  void aNodeGivesUpBesideAProcessThatCannotBeKilled() {
    beginWithOneRole(LIMITS);
    start("cib", 10);
    tickUntilKilled();
    for (int second = 1; second < 30; second++) {
      assertEquals(ImmutableList.of(), tick(1_000));
    }
    assertEquals(ImmutableList.of(new SupervisorEffect.End(NodeStopReason.GIVE_UP)), tick(1_000));
  }

  @Test
  void aStopEndsBesideAProcessThatCannotBeKilled() {
    beginWithOneRole(LIMITS);
    start("cib", 10);
    step(new SupervisorEvent.StopAsked(false, now));
    tickUntilKilled();
    for (int second = 1; second < 30; second++) {
      assertEquals(ImmutableList.of(), tick(1_000));
    }
    assertEquals(ImmutableList.of(new SupervisorEffect.End(NodeStopReason.STOP)), tick(1_000));
  }

  @Test
  void aLeavingNodeDoesNotWaitForAControllerThatWasReplaced() {
    startAll();
    assertEquals(
        ImmutableList.of(new SupervisorEffect.AskLeave()),
        acts(step(new SupervisorEvent.StopAsked(true, now))));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.Terminate("cib", 10)), replaced("controller", 11));
    assertEquals(
        ImmutableList.of(new SupervisorEffect.End(NodeStopReason.STOP)), replaced("cib", 10));
  }

  private void tickUntilKilled() {
    for (int second = 0; second < 40 && phase("cib") != RolePhase.KILLED; second++) {
      tick(1_000);
    }
    assertEquals(RolePhase.KILLED, phase("cib"));
  }

  private void startWithEngine() {
    state =
        SupervisorState.initial(
            LIMITS, "b1", ImmutableList.of("messaging", "cib", "executor", "controller"));
    step(new SupervisorEvent.Began(now));
    start("messaging", 8);
    start("executor", 9);
    start("cib", 10);
    start("controller", 11);
  }

  private ImmutableList<SupervisorEffect> replaced(String role, long pid) {
    return acts(
        step(new SupervisorEvent.Exited(role, pid, "b2", RoleProcessExit.of("it ended"), now)));
  }

  private void beginWithOneRole(SupervisorLimits limits) {
    state = SupervisorState.initial(limits, "b1", ImmutableList.of("cib"));
    step(new SupervisorEvent.Began(now));
  }
}
