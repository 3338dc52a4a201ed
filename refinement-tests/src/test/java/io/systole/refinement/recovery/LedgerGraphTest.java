package io.systole.refinement.recovery;

import io.systole.refinement.spec.GraphTests;
import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The ledger and its specification have the same graphs. */
class LedgerGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("recovery", LedgerComposition::new));
  }
}
