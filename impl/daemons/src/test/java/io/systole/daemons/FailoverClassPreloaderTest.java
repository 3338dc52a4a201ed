package io.systole.daemons;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A training that stops halfway leaves the rest out of the archive, and nothing else shows it. */
class FailoverClassPreloaderTest {
  @Test
  void trainingComesToTheFenceAgent() throws Exception {
    assertTrue(FailoverClassPreloader.run());
  }
}
