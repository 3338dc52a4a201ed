package io.systole.refinement.supervisor;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The supervisor's machine and its specification have the same graphs. */
class SupervisorGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("supervisor", SupervisorComposition::new));
  }
}
