package io.systole.refinement.fencing;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** Fencers have the states and the edges of the models of {@code spec/fencing}, and no others. */
class FencingGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        GraphCheck.of(
            "fencing",
            (model, bounds) ->
                new FencingComposition(FencingModels.of(model), FencingModels.BINDING)));
  }
}
