package io.systole.protocol.controller;

import io.systole.kernel.ComposedMachine;
import io.systole.kernel.Machine;
import io.systole.kernel.Step;
import io.systole.protocol.election.Election;
import io.systole.protocol.join.Join;
import io.systole.protocol.nodes.Nodes;
import io.systole.protocol.operations.Ledger;
import io.systole.protocol.transition.Transition;

/** Reports the steps of those machines whose traces are compared with a specification. */
record MachineStepTracer(ComposedMachine.Parts parts) implements Router.Delivery {

  @Override
  public <S, E, F> Step<S, F> step(Machine<S, E, F> machine, S pre, E event) {
    Step<S, F> step = machine.step(pre, event);
    boolean always =
        machine instanceof Election || machine instanceof Join || machine instanceof Transition;
    // Ledger and Nodes run after each event. Omit their steps that do nothing, which would double
    // the size of a trace.
    boolean ifActive = machine instanceof Ledger || machine instanceof Nodes;
    if (!parts.equals(ComposedMachine.Parts.UNHEARD)
        && (always || (ifActive && (!step.effects().isEmpty() || !step.state().equals(pre))))) {
      parts.stepped(machine.getClass().getSimpleName(), event, pre, step);
    }
    return step;
  }
}
