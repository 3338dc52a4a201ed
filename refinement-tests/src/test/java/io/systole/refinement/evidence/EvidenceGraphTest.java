package io.systole.refinement.evidence;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The machine with the engine's rule, and the specification of evidence, have one graph. */
class EvidenceGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("evidence", EvidenceComposition::new);
  }
}
