package io.systole.kernel;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A mutable builder for the result of one step: it collects the next state and the effects. Only
 * the machine that computes the step uses the builder.
 */
public final class Draft<S, F> {

  private final S before;
  private final List<F> effects = new ArrayList<>();
  private S state;
  private Optional<Refusal> refusal = Optional.empty();

  public Draft(S before) {
    this.before = before;
    this.state = before;
  }

  public S state() {
    return state;
  }

  public void set(S next) {
    state = next;
  }

  public void emit(F effect) {
    effects.add(effect);
  }

  /** Refuses the event. Call this before setting a state or emitting an effect. */
  public void refuse(Refusal reason) {
    refusal = Optional.of(reason);
  }

  /**
   * The finished step.
   *
   * @throws IllegalStateException if a refused event has changed the state
   */
  public Step<S, F> step() {
    if (refusal.isPresent() && !before.equals(state)) {
      throw new IllegalStateException(refusal.get().name() + " came after a change of the state");
    }
    return new Step<>(state, ImmutableList.copyOf(effects), refusal);
  }
}
