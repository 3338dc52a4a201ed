package io.systole.refinement.monitors;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The monitors and their specification have one graph. */
class MonitorsGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("monitors", MonitorsComposition::new));
  }
}
