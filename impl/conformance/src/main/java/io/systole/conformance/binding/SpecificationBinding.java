package io.systole.conformance.binding;

import io.systole.conformance.tla.Tla;
import io.systole.kernel.Step;

/**
 * Converts a machine's states, events and effects into the values of its specification.
 *
 * @param <S> the machine's states
 * @param <E> the machine's events
 * @param <F> the machine's effects
 */
public interface SpecificationBinding<S, E, F> {

  Tla state(S state);

  /** Converts an event into a record whose {@code type} is the event's name. */
  Tla event(E event);

  /** Converts an event whose TLA+ value depends on the prior state or the step's result. */
  default Tla event(S pre, E event, Step<S, F> step) {
    return event(event);
  }

  /** Converts an effect into a record whose {@code type} is the effect's name. */
  Tla effect(F effect);
}
