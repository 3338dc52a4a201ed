package io.systole.refinement.watchdog;

import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.util.stream.Stream;

/** Supervisor and fencers, and the specification of the watchdog, have one graph. */
class WatchdogGraphTest implements GraphTests {
  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(GraphCheck.of("watchdog", WatchdogComposition::new));
  }
}
