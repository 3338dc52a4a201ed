package io.systole.refinement.supervisor;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The supervisor's machine and its specification have the same graphs. */
class SupervisorGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("supervisor", SupervisorComposition::new);
  }
}
