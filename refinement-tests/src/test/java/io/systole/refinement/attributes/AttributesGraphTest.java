package io.systole.refinement.attributes;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The attribute managers and their specification have the same graphs. */
class AttributesGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("attributes", bounds -> new AttributesComposition(bounds)));
  }
}
