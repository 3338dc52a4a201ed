package io.systole.refinement.requests;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The machines of a fencer's requests and questions have the graphs of their specification. */
class RequestsGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("requests", RequestsComposition::new));
  }
}
