package io.systole.refinement.attributes;

import io.systole.refinement.spec.GraphTests;
import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The attribute managers and their specification have the same graphs. */
class AttributesGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("attributes", bounds -> new AttributesComposition(bounds)));
  }
}
