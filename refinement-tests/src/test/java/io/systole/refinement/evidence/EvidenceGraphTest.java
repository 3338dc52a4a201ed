package io.systole.refinement.evidence;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The machine with the engine's rule, and the specification of evidence, have one graph. */
class EvidenceGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("evidence", EvidenceComposition::new));
  }
}
