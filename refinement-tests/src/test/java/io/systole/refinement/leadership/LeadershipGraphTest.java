package io.systole.refinement.leadership;

import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The controllers' leadership state and its specification have the same graph. */
class LeadershipGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("leadership", LeadershipGraphTest::composition));
  }

  private static Composition<?> composition(String model, Bounds bounds) {
    if (model.startsWith("MCHandover")) {
      return new HandoverComposition(bounds);
    }
    if (model.startsWith("MCSurvivors")) {
      return new SurvivorsComposition(bounds);
    }
    if (model.startsWith("MCHistories")) {
      return new HistoriesComposition(bounds);
    }
    return model.equals("MCLastResort")
        ? new LastResortComposition(bounds)
        : new LeadershipComposition(LeadershipBounds.of(bounds));
  }
}
