package io.systole.refinement.executor;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The executor has the graphs of its specifications. */
class ExecutorGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        GraphCheck.of("executor", ExecutorComposition::new),
        GraphCheck.of("calls", CallsComposition::new),
        GraphCheck.of("parameters", ParametersComposition::new));
  }
}
