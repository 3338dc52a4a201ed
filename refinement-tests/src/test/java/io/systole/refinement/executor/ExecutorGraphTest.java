package io.systole.refinement.executor;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The executor and its specification have one graph. */
class ExecutorGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("executor", ExecutorComposition::new));
  }
}
