package io.systole.refinement.messaging;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** The process groups and their specification have one graph. */
class MessagingGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        GraphCheck.of("messaging", bounds -> new MessagingComposition(MessagingBounds.of(bounds))));
  }
}
