package io.systole.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.demo.OutageMeter.Request;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Recorded requests of a failover from node1 to node2; the power is cut after 100 ms. */
final class OutageMeterTest {

  private static final Duration CUT = Duration.ofMillis(100);

  private final OutageMeter meter = new OutageMeter();

  private void answer(long asked, long ended, String node) {
    meter.add(new Request(nanos(asked), nanos(ended), Optional.of(node)));
  }

  private void failure(long asked, long ended) {
    meter.add(new Request(nanos(asked), nanos(ended), Optional.empty()));
  }

  private void cut() {
    meter.lost("node1", CUT.toNanos());
  }

  private static long nanos(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  private void assertOutage(long millis) {
    assertEquals(Optional.of(Duration.ofMillis(millis)), meter.outage());
  }

  @Test
  void lastsFromTheLastAnswerBeforeTheLossToTheFirstOfTheNewNode() {
    answer(60, 62, "node1");
    answer(80, 83, "node1");
    cut();
    failure(120, 121);
    answer(1480, 1500, "node2");
    answer(1500, 1502, "node2");
    assertOutage(1417);
    assertEquals(3 + 1, meter.answered());
    assertEquals(1, meter.failedInOutage());
    assertEquals(0, meter.failedBesides());
  }

  @Test
  void isNotEndedByALateAnswerOfTheOldNode() {
    answer(80, 83, "node1");
    cut();
    failure(120, 121);
    answer(95, 267, "node1");
    assertEquals(Optional.empty(), meter.outage());
    answer(1480, 1500, "node2");
    assertOutage(1417);
  }

  @Test
  void isNotChangedByAnAnswerOfTheOldNodeAfterTheFirstOfTheNewOne() {
    answer(80, 83, "node1");
    cut();
    answer(1480, 1500, "node2");
    answer(90, 1510, "node1");
    assertOutage(1417);
    assertEquals(Optional.of("node2"), meter.recovery().flatMap(Request::node));
  }

  @Test
  void hasNoEndWithoutAnAnswer() {
    answer(80, 83, "node1");
    cut();
    failure(120, 620);
    assertEquals(Optional.empty(), meter.outage());
    assertEquals(1, meter.failedInOutage());
  }

  @Test
  void beginsWithTheLossIfNothingWasAnsweredBefore() {
    cut();
    answer(1480, 1500, "node2");
    assertOutage(1400);
  }

  /** Concurrent requests may be reported in another order than they ended. */
  @Test
  void countsAnAnswerFromBeforeTheLossThatIsToldAfterIt() {
    answer(60, 62, "node1");
    cut();
    answer(80, 83, "node1");
    answer(1480, 1500, "node2");
    assertOutage(1417);
  }

  @Test
  void explainsOnlyTheFailuresThatTheLossMayHaveCaused() {
    failure(10, 20);
    answer(80, 83, "node1");
    cut();
    failure(1400, 1450);
    answer(1480, 1500, "node2");
    // Sent in the outage, and given up after it.
    failure(1200, 1700);
    failure(1800, 1801);
    assertEquals(2, meter.failedInOutage());
    assertEquals(2, meter.failedBesides());
  }
}
