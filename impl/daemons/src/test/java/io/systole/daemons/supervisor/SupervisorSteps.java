package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import java.util.Optional;

/** A supervisor of two roles that a test takes through its steps. */
abstract class SupervisorSteps {

  static final SupervisorLimits LIMITS =
      new SupervisorLimits(1_000, 30_000, 60_000, 10_000, 300_000, 3, 0, 0);

  final SupervisorMachine machine = new SupervisorMachine();
  SupervisorState state =
      SupervisorState.initial(LIMITS, "b1", ImmutableList.of("cib", "controller"));
  long now = 1;

  void startAll() {
    step(new SupervisorEvent.Began(now));
    start("cib", 10);
    start("controller", 11);
  }

  void start(String role, long pid) {
    step(new SupervisorEvent.Missed(role, now));
    step(new SupervisorEvent.Launched(role, pid, now));
    step(new SupervisorEvent.Ponged(role, pid, "b1", now));
    assertEquals(RolePhase.RUNNING, phase(role));
  }

  SupervisorEvent exited(String role, long pid) {
    return new SupervisorEvent.Exited(role, pid, "b1", RoleProcessExit.of("it ended"), now);
  }

  ImmutableList<SupervisorEffect> tick(long millis) {
    now += millis;
    return acts(step(new SupervisorEvent.Ticked(now)));
  }

  ImmutableList<SupervisorEffect> step(SupervisorEvent event) {
    Step<SupervisorState, SupervisorEffect> step = machine.step(state, event);
    assertEquals(Optional.empty(), step.refusal(), event::toString);
    assertEquals(ImmutableList.of(), SupervisorInvariants.ALL.broken(step.state()));
    state = step.state();
    return step.effects();
  }

  Optional<Refusal> refusal(SupervisorEvent event) {
    return machine.step(state, event).refusal();
  }

  /** Those effects that do something. */
  static ImmutableList<SupervisorEffect> acts(ImmutableList<SupervisorEffect> effects) {
    return effects.stream()
        .filter(effect -> !(effect instanceof SupervisorEffect.Report))
        .collect(ImmutableList.toImmutableList());
  }

  RolePhase phase(String role) {
    return state.role(role).orElseThrow().phase();
  }
}
