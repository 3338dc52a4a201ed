package io.systole.refinement.witness;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The witness beside a fencer's machine has the graph of its specification. */
class WitnessGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("witness", WitnessComposition::new);
  }
}
