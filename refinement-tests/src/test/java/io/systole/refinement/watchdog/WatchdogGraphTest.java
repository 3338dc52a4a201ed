package io.systole.refinement.watchdog;

import io.systole.refinement.spec.GraphTests;
import io.systole.refinement.spec.GraphCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Supervisor and fencers, and the specification of the watchdog, have one graph. */
class WatchdogGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("watchdog", WatchdogComposition::new));
  }
}
