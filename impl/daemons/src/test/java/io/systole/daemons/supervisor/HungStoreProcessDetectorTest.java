package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HungStoreProcessDetectorTest {
  private final List<ConnectionToRole.ReplyHandler> pings = new ArrayList<>();
  private Optional<Duration> used = Optional.of(Duration.ZERO);
  private final HungStoreProcessDetector watch =
      new HungStoreProcessDetector(() -> used, pings::add);

  @Test
  void aStoppedProcessIsFoundTwoSecondsAfterItsPing() {
    for (int look = 0; look < 4; look++) {
      assertFalse(watch.standsStill());
    }
    assertTrue(watch.standsStill());
    assertEquals(1, pings.size());
  }

  @Test
  void aProcessThatComputesSlowlyIsLeftAlone() {
    for (int look = 0; look < 100; look++) {
      used = used.map(time -> time.plusMillis(10));
      assertFalse(watch.standsStill());
    }
  }

  @Test
  void lateAnswersDoNotAddUp() {
    for (int look = 1; look < 100; look++) {
      assertFalse(watch.standsStill());
      if (look % 4 == 0) {
        pings.removeFirst().replied(Element.of("pong"));
      }
    }
  }

  @Test
  void anUnknownProcessorTimeProvesNothing() {
    used = Optional.empty();
    for (int look = 0; look < 100; look++) {
      assertFalse(watch.standsStill());
    }
  }
}
