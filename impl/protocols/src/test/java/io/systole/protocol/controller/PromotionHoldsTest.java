package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PromotionHoldsTest {

  private final TestCluster cluster = new TestCluster(3);
  private final Deque<Element> plans = new ArrayDeque<>();
  private final List<Element> questions = new ArrayList<>();

  private void probeFinds(int rc) {
    plans.add(graph(operation(1, "db", "monitor", 2, "CRM_meta_op_target_rc", "7")));
    cluster.executorsAnswer = false;
    cluster.scheduler =
        cib -> {
          questions.add(cib);
          return plans.isEmpty() ? graph() : plans.remove();
        };
    cluster.start(1, 2, 3);
    questions.clear();
    TestCluster.Node host = cluster.at(2);
    cluster.finish(host, (ControllerEffect.Execute) host.heldBack.removeFirst(), rc);
    cluster.run();
  }

  private static boolean hasHold(Element cib) {
    return cib.descendants().anyMatch(pair -> pair.attribute("name", "").equals("#hold-db"));
  }

  @Test
  void theFirstPlanAfterTheProbeHasTheHoldAndADemoteEndsIt() {
    probeFinds(8);
    assertTrue(hasHold(questions.getFirst()));
    plans.add(graph(operation(1, "db", "demote", 2)));
    cluster.executorsAnswer = true;
    cluster.fire(1, Timer.of(Timer.Kind.RECHECK));
    assertFalse(hasHold(cluster.cib.root()));
  }

  @Test
  void anUnpromotedInstanceGetsNoHold() {
    probeFinds(0);
    assertFalse(hasHold(cluster.cib.root()));
  }

  @Test
  void anInstanceWithAScoreGetsNoHold() {
    cluster.attributes.put(node(2), new TreeMap<>(Map.of("master-db", "10")));
    probeFinds(8);
    assertFalse(hasHold(cluster.cib.root()));
  }
}
