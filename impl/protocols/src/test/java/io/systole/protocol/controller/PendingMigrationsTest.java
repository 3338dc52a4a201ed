package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.CibChange;
import io.systole.cib.EditResult;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PendingMigrationsTest {

  private final TestCluster cluster = new TestCluster(3).start(1, 2, 3);

  @Test
  void theSourceIsStoppedOnlyAfterTheMigration() {
    cluster.executorsAnswer = false;
    report("-1", "193");
    plan("stop");
    cluster.fire(1, Timer.of(Timer.Kind.SCHEDULE_RETRY));
    assertEquals(List.of(), executed());

    report("0", "0");
    assertEquals(List.of("n2 executes vm_stop_0"), executed());
  }

  @Test
  void anOrderThatNeverCameDoesNotHoldTheStop() {
    cluster.executorsAnswer = false;
    plan("migrate_to");
    cluster.scheduler = _ -> graph(operation(1, "vm", "stop", 2));
    cluster.fire(
        1, new Timer(Timer.Kind.ACTION, cluster.dc().state().transition().number() + ":1"));
    assertEquals(List.of("n2 executes vm_migrate_to_0", "n2 executes vm_stop_0"), executed());
  }

  private void plan(String operation) {
    cluster.scheduler = _ -> graph(operation(1, "vm", operation, 2));
    cluster.happen(1, new ControllerEvent.AttributeChanged(node(3), "color", Optional.of("red")));
  }

  private List<String> executed() {
    return cluster.story.stream().filter(line -> line.contains("executes")).toList();
  }

  /** Writes the entry of a migration that an earlier DC has ordered. */
  private void report(String status, String rc) {
    String key = "1:1:0:earlier";
    Element entry =
        Element.of("lrm_rsc_op", "id", "vm_last_0", "operation", "migrate_to", "interval", "0")
            .with("transition-key", key)
            .with("transition-magic", status + ":" + rc + ";" + key)
            .with("op-status", status)
            .with("rc-code", rc)
            .with("call-id", "1")
            .with("last-rc-change", "1000");
    Element history = Element.of("lrm_resource", "id", "vm", "class", "ocf").plus(entry);
    EditResult result = CibChange.of(HistoryEdits.add("2", node(2), history)).applyTo(cluster.cib);
    cluster.changeCib(((EditResult.Applied) result).cib());
    cluster.run();
  }
}
