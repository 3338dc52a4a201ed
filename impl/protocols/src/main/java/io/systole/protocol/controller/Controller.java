package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.ComposedMachine;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import java.util.Optional;

/**
 * The controller of a node. It passes each event to the machines concerned. It passes each effect
 * of a machine to the next machine or to the shell. After each event it runs the housekeeping steps
 * in {@link AfterEventSteps}, such as asking the scheduler.
 */
public final class Controller
    implements ComposedMachine<ControllerState, ControllerEvent, ControllerEffect> {

  private final Machines machines;

  public Controller(ControllerConstants constants) {
    this.machines = Machines.of(constants);
  }

  @Override
  public Step<ControllerState, ControllerEffect> step(
      ControllerState state, ControllerEvent event, Parts parts) {
    if (state.participation().left()) {
      return Step.refuse(state, ControllerRefusal.LEFT);
    }
    Router router = new Router(machines, state, new MachineStepTracer(parts));
    router.run(() -> EventRoutes.route(router, event));
    Optional<Refusal> refusal = router.firstRefusal();
    router.run(() -> AfterEventSteps.after(router, event, state));
    ControllerState next = router.state();
    ImmutableList<ControllerEffect> effects = router.effects();
    return effects.isEmpty() && next.equals(state)
        ? Step.refuse(state, refusal.orElse(ControllerRefusal.NOTHING_TO_DO))
        : Step.to(next, effects);
  }
}
