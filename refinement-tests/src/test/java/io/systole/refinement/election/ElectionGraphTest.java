package io.systole.refinement.election;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The election's machine and its specification have one graph. */
class ElectionGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        GraphCheck.of("election", bounds -> new ElectionComposition(ElectionBounds.of(bounds))));
  }
}
