package io.systole.refinement.store;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The replicas of the store and their specification have one graph. */
@Tag("slow")
class StoreGraphTest {
  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("store", StoreComposition::new);
  }
}
