package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The state and the effects that have accumulated while the fencer handles one event. */
record FencerStepBuilder(FencingState state, ImmutableList<FencingEffect> effects) {

  static FencerStepBuilder to(FencingState state, FencingEffect... effects) {
    return new FencerStepBuilder(state, ImmutableList.copyOf(effects));
  }

  FencerStepBuilder and(FencingEffect... more) {
    return new FencerStepBuilder(
        state, ImmutableList.<FencingEffect>builder().addAll(effects).add(more).build());
  }

  FencerStepBuilder then(Function<FencingState, FencerStepBuilder> next) {
    FencerStepBuilder following = next.apply(state);
    return new FencerStepBuilder(
        following.state,
        ImmutableList.<FencingEffect>builder().addAll(effects).addAll(following.effects).build());
  }

  FencerStepBuilder change(UnaryOperator<FencingState> change) {
    return new FencerStepBuilder(change.apply(state), effects);
  }

  <T> FencerStepBuilder thenForEach(Iterable<T> all, Each<T> next) {
    FencerStepBuilder moves = this;
    for (T one : all) {
      moves = moves.then(state -> next.moves(state, one));
    }
    return moves;
  }

  @FunctionalInterface
  interface Each<T> {
    FencerStepBuilder moves(FencingState state, T one);
  }

  Step<FencingState, FencingEffect> step() {
    return Step.to(state, effects);
  }
}
