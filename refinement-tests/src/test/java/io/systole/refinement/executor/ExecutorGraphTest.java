package io.systole.refinement.executor;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The executor and its specification have one graph. */
class ExecutorGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("executor", ExecutorComposition::new);
  }
}
