package io.systole.refinement.readiness;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The machines beside a replica's log have the graphs of their specification. */
class ReadinessGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("readiness", ReadinessComposition::new));
  }
}
