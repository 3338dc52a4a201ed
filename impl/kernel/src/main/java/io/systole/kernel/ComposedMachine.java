package io.systole.kernel;

/**
 * A machine that is composed of other machines. One step of the whole takes steps of its parts. The
 * trace records these too, so that each part can be checked against its own specification.
 */
public interface ComposedMachine<S, E, F> extends Machine<S, E, F> {

  /** Takes one step, and reports each step of an inner machine to {@code parts}. */
  Step<S, F> step(S state, E event, Parts parts);

  @Override
  default Step<S, F> step(S state, E event) {
    return step(state, event, Parts.UNHEARD);
  }

  /** Receives the steps of the inner machines, in order. */
  @FunctionalInterface
  interface Parts {

    Parts UNHEARD = (part, event, pre, step) -> {};

    /** Reports a step of the inner machine {@code part}, which is named like its specification. */
    void stepped(String part, Object event, Object pre, Step<?, ?> step);
  }
}
