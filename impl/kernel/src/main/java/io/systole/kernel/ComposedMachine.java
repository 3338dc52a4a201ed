package io.systole.kernel;

/**
 * A machine that is composed of other machines. One step of the whole takes steps of its parts. The
 * trace records these too, so that each part can be checked against its own specification.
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

    /** Ignores the steps of the parts. */
    Parts UNHEARD = (part, event, pre, step) -> {};

    /**
     * A part has taken a step.
     *
     * @param part the part's name, which is also the name of its specification
     */
    void stepped(String part, Object event, Object pre, Step<?, ?> step);
  }
}
