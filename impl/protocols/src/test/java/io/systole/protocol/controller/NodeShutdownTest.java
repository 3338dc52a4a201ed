package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static io.systole.protocol.controller.WebService.running;
import static io.systole.protocol.controller.WebService.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeShutdownTest {

  @Test
  void aNodeIsNotLetGoInTheTransitionThatProbesIt() {
    TestCluster cluster = running();
    Element shutdown = event(2, "do_shutdown", 2, "CRM_meta_op_no_wait", "true");
    Element probe = operation(1, "db", "monitor", 2);
    List<String> expected = new ArrayList<>();
    cluster.scheduler =
        cib -> {
          if (!cib.toString().contains("name=\"shutdown\"")) {
            return graph();
          }
          expected.add(state(cib, 2, "expected"));
          return switch (expected.size()) {
            case 1 -> graph(shutdown, probe);
            case 2 -> graph(shutdown);
            default -> graph();
          };
        };
    cluster.happen(2, new ControllerEvent.LeaveRequested(4711));
    assertEquals(List.of("member", "member"), expected.stream().limit(2).toList());
    assertTrue(cluster.at(2).left.isPresent(), cluster.story::toString);
  }
}
