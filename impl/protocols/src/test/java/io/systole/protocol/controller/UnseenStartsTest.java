package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static io.systole.protocol.controller.WebService.runsOn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A start of web is under way on n2, and the scheduler has come to prefer n3. */
class UnseenStartsTest {
  private static final String SECOND_START = "n3 executes web_start_0";

  private final TestCluster cluster = new TestCluster(3);

  @BeforeEach
  void hangInTheStart() {
    cluster.executorsAnswer = false;
    cluster.scheduler = WebService::webOnTwo;
    cluster.start(1, 2, 3);
    assertTrue(cluster.story.contains("n2 executes web_start_0"));
    cluster.scheduler = cib -> runsOn(cib, 2) ? graph() : graph(operation(1, "web", "start", 3));
  }

  @Test
  void aStartThatIsOverdueCountsAsActive() {
    cluster.fire(1, new Timer(Timer.Kind.ACTION, "1:1"));
    assertFalse(cluster.story.contains(SECOND_START), cluster.story::toString);
    assertEquals(
        List.of("-1"),
        cluster
            .cib
            .root()
            .descendants()
            .flatMap(entry -> entry.attribute("op-status").stream())
            .toList());
  }

  @Test
  void nothingStartsUntilAMissingControllerHasReported() {
    cluster.killController(2);
    cluster.fire(1, Timer.of(Timer.Kind.RETURN_HOLD));
    cluster.fire(1, Timer.of(Timer.Kind.SCHEDULE_RETRY));
    assertFalse(cluster.story.contains(SECOND_START), cluster.story::toString);

    // This executor's history shows that the order never arrived.
    cluster.restartController(2, 2);
    assertTrue(cluster.story.contains(SECOND_START), cluster.story::toString);
  }
}
