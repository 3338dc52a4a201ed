package io.systole.refinement.recovery;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The ledger and its specification have the same graphs. */
class LedgerGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("recovery", LedgerComposition::new);
  }
}
