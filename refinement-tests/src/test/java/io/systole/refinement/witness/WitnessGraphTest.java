package io.systole.refinement.witness;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The witness beside a fencer's machine has the graph of its specification. */
class WitnessGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("witness", WitnessComposition::new));
  }
}
