package io.systole.refinement.graph;

import io.systole.kernel.Machine;
import io.systole.kernel.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Remembers the results of pure functions. A model has many states, but they consist of few
 * different parts. Not for use by several threads.
 */
public final class Memo {

  private Memo() {}

  /** The same function, computed once per argument. */
  public static <A, R> Function<A, R> of(Function<A, R> function) {
    Map<A, R> known = new HashMap<>();
    return argument -> known.computeIfAbsent(argument, function);
  }

  /** The same machine. It takes each step once, and its equal states are one object. */
  public static <S, E, F> Machine<S, E, F> ofMachine(Machine<S, E, F> machine) {
    Function<S, S> shared = of(state -> state);
    Function<S, Function<E, Step<S, F>>> steps =
        of(state ->
            of(event -> {
              Step<S, F> step = machine.step(state, event);
              return new Step<>(shared.apply(step.state()), step.effects(), step.refusal());
            }));
    return (state, event) -> steps.apply(state).apply(event);
  }
}
