package io.systole.refinement.attributes;

import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The attribute managers and their specification have the same graphs. */
class AttributesGraphTest {

  @TestFactory
  Stream<DynamicTest> sameGraphs() {
    return GraphCheck.sameGraphs("attributes", bounds -> new AttributesComposition(bounds));
  }
}
