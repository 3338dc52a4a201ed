package io.systole.protocol.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The devices are sent to the fencer again whenever one of their inputs changes. */
class PushedDevicesTest {

  private final TestCluster cluster = new TestCluster(3).start(1, 2, 3);

  @Test
  void whenTheTimeOfARuleHasCome() throws Exception {
    Cib cib = cib("<date_expression id='e' operation='gt' start='2030-01-01 00:00:00Z'/>", "");
    assertEquals(List.of("d false"), told(cib, TestCluster.NOW));
    Cib later = Cib.of(cib.root().toBuilder().attribute("num_updates", 1).build());
    assertEquals(List.of(), told(later, 2_000_000_000L));
  }

  @Test
  void whenAnAttributeOfTheNodeChanges() throws Exception {
    String rule = "<expression id='e' attribute='far' operation='defined'/>";
    assertEquals(List.of("d false"), told(cib(rule, ""), TestCluster.NOW));
    String far =
        "<transient_attributes id='1'><instance_attributes id='s'>"
            + "<nvpair id='f' name='far' value='1'/></instance_attributes></transient_attributes>";
    assertEquals(List.of(), told(cib(rule, far), TestCluster.NOW));
  }

  @Test
  void whenTheDeviceHasStartedOnTheNode() throws Exception {
    String rule = "<expression id='e' attribute='far' operation='defined'/>";
    assertEquals(List.of("d false"), told(cib(rule, ""), TestCluster.NOW));
    String started =
        "<lrm id='1'><lrm_resources><lrm_resource id='d' class='stonith' type='fence_x'>"
            + "<lrm_rsc_op id='d_last_0' operation='start' rc-code='0'/>"
            + "</lrm_resource></lrm_resources></lrm>";
    assertEquals(List.of("d true"), told(cib(rule, started), TestCluster.NOW));
  }

  /** A fencer without levels takes one of two power supplies for enough. */
  @Test
  void notWhileTheControllerHasNoCib() throws Exception {
    String rule = "<expression id='e' attribute='far' operation='defined'/>";
    assertEquals(List.of("d false"), told(cib(rule, ""), TestCluster.NOW));
    assertEquals(List.of("d false"), told(Cib.empty(), TestCluster.NOW));
  }

  /** The devices of the second node's fencer, each with whether it runs there. */
  private List<String> told(Cib cib, long now) {
    cluster.at(2).happen(new ControllerEvent.CibChanged(cib, now));
    return cluster.at(2).devices.children("device").stream()
        .map((Element device) -> device.id() + " " + device.attribute("verified", ""))
        .toList();
  }

  /** One device, which is banned where {@code ban} is true, and the state of the second node. */
  private static Cib cib(String ban, String state) throws Exception {
    return Cib.of(
        Xml.parse(
            "<cib admin_epoch='0' epoch='9' num_updates='0'><configuration><crm_config/>"
                + "<nodes><node id='2' uname='n2'/></nodes>"
                + "<resources><primitive id='d' class='stonith' type='fence_x'/></resources>"
                + "<constraints><rsc_location id='l' rsc='d'><rule id='r' score='-INFINITY'>"
                + ban
                + "</rule></rsc_location></constraints></configuration>"
                + "<status><node_state id='2' uname='n2'>"
                + state
                + "</node_state></status></cib>"));
  }
}
