package io.systole.demo.local;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.status.ClusterStatus;
import io.systole.xml.Element;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class StatusWatchTest {

  private final StatusWatch watch = new StatusWatch();

  private static ClusterStatus status(boolean quorate) {
    return ClusterStatus.of(Element.of("cib", "have-quorum", quorate ? "1" : "0"));
  }

  /** Whoever reads the moment later must not get a later moment. */
  @Test
  void aStatusIsSeenWhenItComesAndNotWhenSomebodyAsks() throws Exception {
    Future<Long> quorate = watch.first(ClusterStatus::quorate);
    watch.update(status(false));
    assertFalse(quorate.isDone());
    watch.update(status(true));
    long after = System.nanoTime();
    watch.update(status(false));
    assertTrue(quorate.get() - after <= 0);
  }

  @Test
  void theLatestStatusCounts() {
    watch.update(status(true));
    assertTrue(watch.first(ClusterStatus::quorate).isDone());
  }

  @Test
  void anotherStatusEndsNoWait() {
    watch.update(status(false));
    assertFalse(watch.first(ClusterStatus::quorate).isDone());
  }
}
