package io.systole.kernel;

import com.google.common.collect.ImmutableList;
import java.util.Optional;

/**
 * The result of one step of a {@link Machine}.
 *
 * @param effects the effects for the shell, in order; see {@link DurableEffect} for the guarantees
 * @param refusal why the event was refused; the step then has no effects and keeps the state
 */
public record Step<S, F>(S state, ImmutableList<F> effects, Optional<Refusal> refusal) {

  public Step {
    if (refusal.isPresent() && !effects.isEmpty()) {
      throw new IllegalArgumentException(
          "a refused event has no effects, but " + refusal.get().name() + " came with " + effects);
    }
  }

  /** A step that accepts the event, leads to {@code state} and has {@code effects}. */
  @SafeVarargs
  @SuppressWarnings("varargs")
  public static <S, F> Step<S, F> to(S state, F... effects) {
    return new Step<>(state, ImmutableList.copyOf(effects), Optional.empty());
  }

  /** A step that accepts the event, leads to {@code state} and has {@code effects}. */
  public static <S, F> Step<S, F> to(S state, Iterable<? extends F> effects) {
    return new Step<>(state, ImmutableList.copyOf(effects), Optional.empty());
  }

  /** The event is not allowed in this state, which stays as it is. */
  public static <S, F> Step<S, F> refuse(S state, Refusal refusal) {
    return new Step<>(state, ImmutableList.of(), Optional.of(refusal));
  }
}
