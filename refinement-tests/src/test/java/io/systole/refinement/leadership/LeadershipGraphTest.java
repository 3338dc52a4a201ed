package io.systole.refinement.leadership;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The controllers' leadership state and its specification have the same graph. */
class LeadershipGraphTest {

  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs(
        "leadership",
        (model, bounds) ->
            model.startsWith("MCHandover")
                ? new HandoverComposition(bounds)
                : new LeadershipComposition(LeadershipBounds.of(bounds)));
  }
}
