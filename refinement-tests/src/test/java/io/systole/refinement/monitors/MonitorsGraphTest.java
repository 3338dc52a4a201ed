package io.systole.refinement.monitors;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The monitors and their specification have one graph. */
class MonitorsGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("monitors", MonitorsComposition::new);
  }
}
