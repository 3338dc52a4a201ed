package io.systole.refinement.spec;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The tests of each {@code ...GraphTest}: one graph per protocol is quick, and all are slow. */
public interface GraphTests {

  /** A new check for each protocol of this class. */
  Stream<GraphCheck> protocols();

  @TestFactory
  default Stream<DynamicTest> smallestGraph() {
    return protocols().flatMap(GraphCheck::smallestGraph);
  }

  @TestFactory
  @Tag("slow")
  default Stream<DynamicTest> allGraphs() {
    return protocols().flatMap(GraphCheck::allGraphs);
  }
}
