package io.systole.kernel;

/**
 * A machine that is made of others. One step of the whole takes steps of its parts, which the trace
 * also records, so that each part can be checked against a specification of its own.
 */
public interface ComposedMachine<S, E, F> extends Machine<S, E, F> {

  /** Takes one step like {@link Machine#step}, and reports each step of a part to {@code parts}. */
  Step<S, F> step(S state, E event, Parts parts);

  @Override
  default Step<S, F> step(S state, E event) {
    return step(state, event, Parts.UNHEARD);
  }

  /** Receives the steps of the parts, in order. */
  @FunctionalInterface
  interface Parts {

    /** For steps that nobody asked to see. */
    Parts UNHEARD = (part, event, pre, step) -> {};

    /**
     * A part has taken a step.
     *
     * @param part its name, which is that of its specification
     */
    void stepped(String part, Object event, Object pre, Step<?, ?> step);
  }
}
