package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The state and the effects that have accumulated while the fencer handles one event. */
record PartialStep(FencingState state, ImmutableList<FencingEffect> effects) {

  static PartialStep to(FencingState state, FencingEffect... effects) {
    return new PartialStep(state, ImmutableList.copyOf(effects));
  }

  PartialStep and(FencingEffect... more) {
    return new PartialStep(
        state, ImmutableList.<FencingEffect>builder().addAll(effects).add(more).build());
  }

  PartialStep then(Function<FencingState, PartialStep> next) {
    PartialStep following = next.apply(state);
    return new PartialStep(
        following.state,
        ImmutableList.<FencingEffect>builder().addAll(effects).addAll(following.effects).build());
  }

  PartialStep change(UnaryOperator<FencingState> change) {
    return new PartialStep(change.apply(state), effects);
  }

  <T> PartialStep thenForEach(Iterable<T> all, Each<T> next) {
    PartialStep moves = this;
    for (T one : all) {
      moves = moves.then(state -> next.moves(state, one));
    }
    return moves;
  }

  @FunctionalInterface
  interface Each<T> {
    PartialStep moves(FencingState state, T one);
  }

  Step<FencingState, FencingEffect> step() {
    return Step.to(state, effects);
  }
}
