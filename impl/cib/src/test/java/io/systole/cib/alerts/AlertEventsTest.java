package io.systole.cib.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertEventsTest {

  private static Element executed(
      String operation, int interval, int expected, int status, int rc) {
    return Element.builder("executed")
        .attribute("rsc", "db")
        .attribute("operation", operation)
        .attribute("interval", interval)
        .attribute("transition-key", "3:1:" + expected + ":deadbeef-0000-0000-0000-000000000000")
        .attribute("call-id", 9)
        .attribute("rc-code", rc)
        .attribute("op-status", status)
        .attribute("exec-time", 1234)
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "start, 0, 0, 0, 0, ok",
    "start, 0, 0, 2, 1, Timed Out",
    "monitor, 10000, 0, 0, 7, not running",
    "monitor, 0, 7, 0, 0, ok",
    "start, 0, 0, 4, 1, Error",
  })
  void anOperationThatEndsIsAnEvent(
      String operation, int interval, int expected, int status, int rc, String text) {
    AlertEvent event =
        AlertEvents.operation(executed(operation, interval, expected, status, rc), "n1")
            .orElseThrow();
    assertEquals(
        new AlertEvent.OperationEnded("n1", "db", operation, interval, expected, status, rc, 1234),
        event);
    assertEquals(text, event.variables().get("CRM_alert_desc"));
  }

  @Test
  void aProbeThatFindsWhatWasExpectedIsNone() {
    assertEquals(Optional.empty(), AlertEvents.operation(executed("monitor", 0, 7, 0, 7), "n1"));
    assertEquals(
        Optional.empty(),
        AlertEvents.operation(
            Element.of("executed", "rsc", "db", "operation", "delete", "rc-code", "0"), "n1"));
  }

  @Test
  void anOrderThatNeverRanIsNone() {
    assertEquals(Optional.empty(), AlertEvents.operation(executed("start", 0, 0, 1, 1), "n1"));
  }

  @Test
  void aReloadHasItsOwnName() {
    Element reloaded = executed("start", 0, 0, 0, 0).with("reload", "reload-agent");
    AlertEvent event = AlertEvents.operation(reloaded, "n1").orElseThrow();
    assertEquals("reload-agent", event.variables().get("CRM_alert_task"));
  }

  @ParameterizedTest
  @CsvSource({"N1,off,ok,true", "n2,off,ok,false", "n1,on,ok,false", "n1,off,failed,false"})
  void aNodeKnowsItsOwnLoss(String target, String action, String status, boolean own) {
    Element fenced = Element.of("fenced", "target", target, "action", action, "status", status);
    assertEquals(own, AlertEvents.isOwnLoss(fenced, new NodeName("n1")));
  }

  @Test
  void nodesComeAndGo() throws Exception {
    ImmutableSortedSet<NodeName> before =
        ImmutableSortedSet.of(new NodeName("n1"), new NodeName("n2"));
    ImmutableSortedSet<NodeName> after =
        ImmutableSortedSet.of(new NodeName("n1"), new NodeName("n3"), new NodeName("n4"));
    ImmutableList<AlertEvent> events =
        AlertEvents.nodes(
            before,
            after,
            AlertsTest.cib("", "<node_state id='3' uname='n3'/>"),
            ImmutableSortedMap.of(new NodeName("n4"), "4"));
    assertEquals(
        List.of(
            new AlertEvent.NodeChanged("n2", "2", false),
            new AlertEvent.NodeChanged("n3", "3", true),
            new AlertEvent.NodeChanged("n4", "4", true)),
        events);
    assertEquals(
        ImmutableSortedMap.of(
            "CRM_alert_kind", "node",
            "CRM_alert_node", "n2",
            "CRM_alert_nodeid", "2",
            "CRM_alert_desc", "lost"),
        events.getFirst().variables());
  }

  @Test
  void aFencingIsDescribedAsPacemakerDoes() {
    Element fenced =
        Element.builder("fenced")
            .attribute("id", "n1-5")
            .attribute("target", "n2")
            .attribute("action", "reboot")
            .attribute("status", "failed")
            .attribute("client", "controller")
            .attribute("client-node", "n1")
            .attribute("executor", "n3")
            .attribute("reason", "no power")
            .build();
    assertEquals(
        ImmutableSortedMap.of(
            "CRM_alert_kind",
            "fencing",
            "CRM_alert_node",
            "n2",
            "CRM_alert_task",
            "reboot",
            "CRM_alert_rc",
            "1",
            "CRM_alert_desc",
            "Operation reboot of n2 by n3 for controller@n1: Error (no power) (ref=n1-5)"),
        AlertEvents.fencing(fenced).variables());
  }

  private static Cib withAttributes(String pairs) throws Exception {
    return AlertsTest.cib(
        "",
        "<node_state id='1' uname='n1'><transient_attributes id='1'><instance_attributes id='s'>"
            + pairs
            + "</instance_attributes></transient_attributes></node_state>");
  }

  @Test
  void writtenAttributesAreEventsAndThoseOfALostNodeAreNot() throws Exception {
    Cib before =
        withAttributes(
            "<nvpair id='a' name='a' value='1'/><nvpair id='b' name='b' value='1'/>"
                + "<nvpair id='c' name='c' value='1'/>");
    Cib after =
        withAttributes(
            "<nvpair id='a' name='a' value='1'/><nvpair id='b' name='b' value='2'/>"
                + "<nvpair id='d' name='d' value='4'/>");
    assertEquals(
        List.of(
            new AlertEvent.AttributeWritten("n1", "1", "b", "2"),
            new AlertEvent.AttributeWritten("n1", "1", "c", ""),
            new AlertEvent.AttributeWritten("n1", "1", "d", "4")),
        AlertEvents.attributes(before, after, 0));
    Cib gone = AlertsTest.cib("", "<node_state id='1' uname='n1'/>");
    assertEquals(List.of(), AlertEvents.attributes(before, gone, 0));
  }
}
