package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a node ends that the cluster counts as fenced. */
class FencedNodeTest {

  private static final long TIMEOUT = 10_000;
  private static final ImmutableList<String> ROLES =
      ImmutableList.of("messaging", "executor", "controller");
  private static final SupervisorLimits LIMITS =
      new SupervisorLimits(1_000, 30_000, 60_000, 10_000, 300_000, 3, TIMEOUT, 0);

  private final SupervisorMachine machine = new SupervisorMachine();
  private SupervisorState state = SupervisorState.initial(LIMITS, "b1", ROLES);
  private final long now = 1;

  @BeforeEach
  void start() {
    step(new SupervisorEvent.Began(now));
    for (String role : ROLES) {
      step(new SupervisorEvent.Missed(role, now));
      step(new SupervisorEvent.Launched(role, pid(role), now));
      pong(role);
    }
  }

  @Test
  void aFencedNodeKillsAllItsRolesAtOnce() {
    ImmutableList<SupervisorEffect> effects =
        step(new SupervisorEvent.FencedAlive(false, "fenced", now));
    for (String role : ROLES) {
      assertTrue(effects.contains(new SupervisorEffect.Kill(role, pid(role))), role);
    }
    assertFalse(effects.contains(new SupervisorEffect.RestartMachine()));
    assertTrue(exitAll().contains(new SupervisorEffect.End(NodeStopReason.FENCED)));
  }

  @Test
  void panicRestartsTheMachineBeforeAllElse() {
    ImmutableList<SupervisorEffect> effects =
        step(new SupervisorEvent.FencedAlive(true, "fenced", now));
    assertEquals(new SupervisorEffect.RestartMachine(), effects.getFirst());
    assertTrue(effects.contains(new SupervisorEffect.Kill("executor", pid("executor"))));
  }

  private static long pid(String role) {
    return 10L + ROLES.indexOf(role);
  }

  private void pong(String role) {
    step(new SupervisorEvent.Ponged(role, pid(role), "b1", now));
  }

  private ImmutableList<SupervisorEffect> exitAll() {
    ImmutableList.Builder<SupervisorEffect> all = ImmutableList.builder();
    ROLES.forEach(role -> all.addAll(exit(role)));
    return all.build();
  }

  private ImmutableList<SupervisorEffect> exit(String role) {
    return step(
        new SupervisorEvent.Exited(role, pid(role), "b1", RoleProcessExit.of("it ended"), now));
  }

  private ImmutableList<SupervisorEffect> step(SupervisorEvent event) {
    Step<SupervisorState, SupervisorEffect> step = machine.step(state, event);
    assertEquals(Optional.empty(), step.refusal(), event::toString);
    assertEquals(ImmutableList.of(), SupervisorInvariants.ALL.broken(step.state()));
    state = step.state();
    return step.effects();
  }
}
