package io.systole.refinement.witness;

import io.systole.refinement.spec.GraphTests;
import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The witness beside a fencer's machine has the graph of its specification. */
class WitnessGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("witness", WitnessComposition::new));
  }
}
