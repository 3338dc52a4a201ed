package io.systole.protocol.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.TransitionKey;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A result of the past decides nothing of the present. */
class StaleResultsTest {
  @Test
  void aResultOfAnOldTransitionIsNotAwaited() {
    TestCluster cluster = new TestCluster(3);
    cluster.executorsAnswer = false;
    cluster.scheduler = WebService::webOnTwo;
    cluster.start(1, 2, 3);
    TransitionKey key = cluster.at(2).state().orders().outstanding().firstKey();
    TransitionKey old = new TransitionKey(key.action(), key.transition() - 1, 0, key.uuid());
    Element operation = TestGraphs.operation(key.action(), "other", "start", 2);

    cluster.happen(
        2,
        new ControllerEvent.Executed(
            old, 0, TestResults.result(TestCluster.node(2), operation, old, 0)));

    assertTrue(cluster.at(1).state().ledger().underWay(key).isPresent());
    assertEquals(key.transition() + 1, cluster.at(1).state().transition().number());
  }

  @Test
  void aFencingFromBeforeThisControllersTimeDoesNotCount() {
    NodeTracker tracker = NodeTracker.NONE.members(5, List.of(TestCluster.node(1)));
    assertFalse(tracker.counts(TestCluster.node(2), 4));
    assertTrue(tracker.counts(TestCluster.node(2), 5));
  }
}
