package io.systole.refinement.join;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The join's machine and its specification have the same graphs. */
class JoinGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("join", bounds -> new JoinComposition(JoinBounds.of(bounds))));
  }
}
