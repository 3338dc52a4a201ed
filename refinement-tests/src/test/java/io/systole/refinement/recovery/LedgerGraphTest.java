package io.systole.refinement.recovery;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The ledger and its specification have the same graphs. */
class LedgerGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("recovery", LedgerComposition::new));
  }
}
