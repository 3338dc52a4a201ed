package io.systole.refinement.store;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The replicas of the store and their specification have one graph. */
class StoreGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("store", StoreComposition::new));
  }
}
