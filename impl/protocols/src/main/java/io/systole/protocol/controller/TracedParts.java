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
final class TracedParts {

  private TracedParts() {}

  static <S> void report(
      ComposedMachine.Parts parts, Machine<S, ?, ?> machine, Object event, S pre, Step<S, ?> step) {
    boolean always =
        machine instanceof Election || machine instanceof Join || machine instanceof Transition;
    // These two are asked after each event. Their idle steps would double the length of a trace.
    boolean ifActive = machine instanceof Ledger || machine instanceof Nodes;
    if (!parts.equals(ComposedMachine.Parts.UNHEARD)
        && (always || (ifActive && (!step.effects().isEmpty() || !step.state().equals(pre))))) {
      parts.stepped(machine.getClass().getSimpleName(), event, pre, step);
    }
  }
}
