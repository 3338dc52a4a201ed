package io.systole.refinement.supervisor;

import io.systole.refinement.spec.GraphTests;
import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The supervisor's machine and its specification have the same graphs. */
class SupervisorGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("supervisor", SupervisorComposition::new));
  }
}
