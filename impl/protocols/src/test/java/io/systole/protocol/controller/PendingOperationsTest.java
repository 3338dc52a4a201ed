package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.CibChange;
import io.systole.cib.EditResult;
import io.systole.cib.graph.TransitionKey;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations that an earlier round has ordered, and that still run. */
class PendingOperationsTest {

  private final TestCluster cluster = new TestCluster(3).start(1, 2, 3);

  @Test
  void theSourceIsStoppedOnlyAfterTheMigration() {
    cluster.executorsAnswer = false;
    report("migrate_to", "-1", "193");
    plan("stop");
    cluster.fire(1, Timer.of(Timer.Kind.SCHEDULE_RETRY));
    assertEquals(List.of(), executed());

    report("migrate_to", "0", "0");
    assertEquals(List.of("n2 executes vm_stop_0"), executed());
  }

  @Test
  void anOrderThatNeverCameDoesNotHoldTheStop() {
    cluster.executorsAnswer = false;
    plan("migrate_to");
    cluster.scheduler = _ -> graph(operation(1, "vm", "stop", 2));
    letTheActionTimeOut();
    assertEquals(List.of("n2 executes vm_migrate_to_0", "n2 executes vm_stop_0"), executed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "stop", "promote", "demote"})
  void whatFollowsWaitsForTheEnd(String operation) {
    cluster.executorsAnswer = false;
    assertTrue(cluster.dc().state().isRestingDc());
    report(operation, "-1", "193");
    plan(operation(1, "app", "start", 3));
    assertEquals(List.of(), executed());
    assertFalse(cluster.dc().state().isRestingDc());
    report(operation, "0", "0");
    assertEquals(List.of("n3 executes app_start_0"), executed());
  }

  @Test
  void aFencingDoesNotWait() {
    cluster.fencingSucceeds = false;
    report("stop", "-1", "193");
    plan(event(1, "stonith", 3, "CRM_meta_stonith_action", "off"), operation(2, "app", "start", 1));
    assertTrue(cluster.story.contains("n1 has n3 fenced: off"), cluster.story::toString);
  }

  @Test
  void anOrderThatTheExecutorHasDroppedHoldsNothing() {
    cluster.executorsAnswer = false;
    report("stop", "-1", "193");
    plan(operation(1, "app", "start", 3));
    TransitionKey key = new TransitionKey(1, 1, 0, "earlier");
    cluster.happen(2, new ControllerEvent.Executed(key, 1, Element.of("lrm_resource", "id", "vm")));
    assertEquals(List.of("n3 executes app_start_0"), executed());
  }

  @Test
  void aPromotionWithoutAnyReportHoldsNothing() {
    cluster.executorsAnswer = false;
    plan("promote");
    cluster.scheduler = _ -> graph(operation(1, "app", "start", 3));
    letTheActionTimeOut();
    assertEquals(List.of("n2 executes vm_promote_0", "n3 executes app_start_0"), executed());
  }

  private void letTheActionTimeOut() {
    long transition = cluster.dc().state().transition().number();
    cluster.fire(1, new Timer(Timer.Kind.ACTION, transition + ":1"));
  }

  private void plan(String operation) {
    plan(operation(1, "vm", operation, 2));
  }

  private void plan(Element... actions) {
    cluster.scheduler = _ -> graph(actions);
    cluster.happen(1, new ControllerEvent.AttributeChanged(node(3), "color", Optional.of("red")));
  }

  private List<String> executed() {
    return cluster.story.stream().filter(line -> line.contains("executes")).toList();
  }

  /** Writes the entry of an operation that an earlier DC has ordered. */
  private void report(String operation, String status, String rc) {
    String key = "1:1:0:earlier";
    Element entry =
        Element.of("lrm_rsc_op", "id", "vm_last_0", "operation", operation, "interval", "0")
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
