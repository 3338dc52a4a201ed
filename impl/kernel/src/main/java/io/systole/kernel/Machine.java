package io.systole.kernel;

/**
 * A state machine: a pure function from a state and an event to the next state and the effects for
 * the shell to carry out.
 *
 * <p>A machine uses no clock, randomness, thread, file, socket or log. Time, random numbers and the
 * results of effects reach it as events. The same state and event always give the same step. So a
 * model checker, a simulator and a trace validator can run the same code as production.
 *
 * @param <S> the state: a record of immutable, deterministically ordered collections
 * @param <E> the events: a sealed interface of records, named in the past tense
 * @param <F> the effects: a sealed interface of records, named as imperatives
 */
@FunctionalInterface
public interface Machine<S, E, F> {

  /**
   * Takes one atomic step.
   *
   * @return the next state with its effects in the order in which they are to be carried out; for
   *     an event that is not allowed here, the same state, no effects, and the reason
   */
  Step<S, F> step(S state, E event);
}
