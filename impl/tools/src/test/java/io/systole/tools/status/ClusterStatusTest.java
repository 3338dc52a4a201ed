package io.systole.tools.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Condition;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ClusterStatus.Role;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterStatusTest {

  private static ClusterStatus status(String state, String operations) throws XmlException {
    return ClusterStatus.of(
        Xml.parse(
            """
            <cib admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
              <configuration>
                <nodes><node id="1" uname="n1"/></nodes>
                <resources>
                  <primitive id="web" class="ocf" provider="systole" type="Dummy">
                    <meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
                  </primitive>
                </resources>
              </configuration>
              <status><node_state id="1" uname="n1" %s><lrm id="1"><lrm_resources>
                <lrm_resource id="web" class="ocf" provider="systole" type="Dummy">%s</lrm_resource>
              </lrm_resources></lrm></node_state></status>
            </cib>
            """
                .formatted(state, operations)));
  }

  private static final String ONLINE =
      "in_ccm='true' crmd='online' join='member' expected='member'";

  private static String operation(int call, String name, int returnCode) {
    return "<lrm_rsc_op id='web_%s_0' operation='%s' call-id='%d' rc-code='%d' op-status='0' transition-key='1:1:0:x'/>"
        .formatted(name, name, call, returnCode);
  }

  @ParameterizedTest
  @CsvSource({
    "in_ccm='true' crmd='online' join='member' expected='member',ONLINE",
    "in_ccm='1700000000' crmd='1700000001' join='member' expected='member',ONLINE",
    "in_ccm='true' crmd='online' join='pending' expected='member',PENDING",
    "in_ccm='false' crmd='offline' join='down' expected='down',OFFLINE",
    "in_ccm='false' crmd='offline' join='down' expected='member',UNCLEAN",
    "in_ccm='0' crmd='0' join='down' expected='member',UNCLEAN"
  })
  void aNodesConditionFollowsItsState(String state, Condition condition) throws XmlException {
    assertEquals(condition, status(state, "").nodes().values().iterator().next().condition());
  }

  @Test
  void aTruthValueHasAnyOfPacemakersWords() throws XmlException {
    String state =
        ONLINE
            + "><transient_attributes id='1'><instance_attributes id='t'>"
            + "<nvpair id='t-s' name='standby' value='True'/></instance_attributes>"
            + "</transient_attributes></node_state><node_state id='9'";
    ClusterStatus.Node node = Objects.requireNonNull(status(state, "").nodes().get("n1"));
    assertEquals(Condition.STANDBY, node.condition());
  }

  @Test
  void aNodeThatIsHeldBackSaysWhyAndHowToReleaseIt() throws XmlException {
    String state =
        ONLINE
            + "><transient_attributes id='1'><instance_attributes id='t'>"
            + "<nvpair id='t-s' name='standby' value='on'/>"
            + "<nvpair id='t-f' name='fencing-hold' value='3'/></instance_attributes>"
            + "</transient_attributes></node_state><node_state id='9'";
    ClusterStatus status = status(state, "");
    String text =
        String.join(
            "\n", new SummaryText(new Terminal(System.out, System.err, false)).lines(status));
    assertTrue(text.contains("standby"), text);
    assertTrue(text.contains("3 fencings; release it with: systole node unstandby n1"), text);
    Element node = SummaryXml.of(status).at("nodes", "node").orElseThrow();
    assertEquals(Optional.of("3"), node.attribute("fencings"));
  }

  @Test
  void eachFenceDeviceSaysWhenItHasLastAnswered() throws XmlException {
    Element cib =
        Xml.parse(
            """
            <cib><configuration>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>
              <primitive id="new" class="stonith" type="fence_x"/>
              <primitive id="power" class="stonith" type="fence_x"/>
            </resources></configuration>
            <status>
              <node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="s1">
                <nvpair id="a" name="fence-test-ok-power" value="1700000000"/>
                <nvpair id="b" name="fence-test-failed-power" value="1700003600"/>
              </instance_attributes></transient_attributes></node_state>
              <node_state id="2" uname="n2"><transient_attributes id="2"><instance_attributes id="s2">
                <nvpair id="c" name="fence-test-ok-power" value="1700000060"/>
              </instance_attributes></transient_attributes></node_state>
            </status></cib>
            """);
    Terminal terminal = new Terminal(System.out, System.err, false);
    String text =
        String.join("\n", new SummaryText(terminal, ZoneOffset.UTC).lines(ClusterStatus.of(cib)));
    assertTrue(text.contains("new                     has not been tested"), text);
    assertTrue(
        text.contains(
            "did not answer n1 on 2023-11-14 at 23:13; has answered n2 on 2023-11-14 at 22:14"),
        text);
  }

  @Test
  void aFencingCountsAsATest() throws XmlException {
    String cib =
        """
        <cib><configuration><nodes><node id="1" uname="n1"/></nodes>
        <resources><primitive id="power" class="stonith" type="fence_x"/></resources></configuration>
        <status>
          <node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="s1">
            <nvpair id="a" name="fence-test-failed-power" value="200"/>
          </instance_attributes></transient_attributes></node_state>
          <durations id="durations-n1"><used device="power" at="AT" worked="true"/></durations>
        </status></cib>
        """;
    assertEquals(
        List.of(new FenceDeviceTest("power", onN1(300), Optional.empty())),
        ClusterStatus.of(Xml.parse(cib.replace("AT", "300"))).deviceTests());
    assertEquals(
        List.of(new FenceDeviceTest("power", onN1(100), onN1(200))),
        ClusterStatus.of(Xml.parse(cib.replace("AT", "100"))).deviceTests());
    assertEquals(
        List.of(new FenceDeviceTest("power", Optional.empty(), onN1(300))),
        ClusterStatus.of(Xml.parse(cib.replace("AT", "300").replace("true", "false")))
            .deviceTests());
  }

  private static Optional<FenceDeviceTest.When> onN1(long seconds) {
    return Optional.of(new FenceDeviceTest.When("n1", seconds));
  }

  @Test
  void operationsCountInTheOrderOfTheirCalls() throws XmlException {
    ClusterStatus stopped = status(ONLINE, operation(9, "stop", 0) + operation(8, "start", 0));
    assertEquals(Map.of(), stopped.resources().getFirst().active());
    ClusterStatus started = status(ONLINE, operation(10, "start", 0) + operation(9, "stop", 0));
    assertEquals(Map.of("n1", Role.STARTED), started.resources().getFirst().active());
  }

  @Test
  void aResourceIsActiveNowhereOnALostNode() throws XmlException {
    ClusterStatus lost =
        status(
            "in_ccm='false' crmd='offline' join='down' expected='member'",
            operation(1, "start", 0));
    assertEquals(Map.of(), lost.resources().getFirst().active());
  }

  @Test
  void aResourceIsNotStoppedUntilItsLostNodeIsFenced() throws XmlException {
    String gone = "in_ccm='false' crmd='offline' join='down' expected=";
    ClusterStatus lost = status(gone + "'member'", operation(1, "start", 0));
    assertEquals(Map.of("n1", "UNCLEAN"), lost.resources().getFirst().states());
    ClusterStatus fenced = status(gone + "'down'", "");
    assertEquals(Map.of(), fenced.resources().getFirst().states());
    ClusterStatus stoppedBefore = status(gone + "'member'", operation(1, "stop", 0));
    assertEquals(Map.of(), stoppedBefore.resources().getFirst().states());
  }

  @Test
  void aFailureIsShownWithItsReturnCode() throws XmlException {
    ClusterStatus failed = status(ONLINE, operation(1, "start", 5));
    assertEquals(Map.of("n1", Role.FAILED), failed.resources().getFirst().active());
    assertEquals(5, failed.failures().getFirst().returnCode());
    String text =
        String.join(
            "\n", new SummaryText(new Terminal(System.out, System.err, false)).lines(failed));
    assertTrue(text.contains("web start on n1 returned 5 (not installed)"), text);
  }

  @Test
  void aProbeThatFindsNothingIsNoFailure() throws XmlException {
    assertTrue(status(ONLINE, probe("last_0", 7)).failures().isEmpty());
  }

  private static String probe(String id, int returnCode) {
    return operation(1, "monitor", returnCode)
        .replace("id='web_monitor_0'", "id='web_" + id + "' operation_key='web_monitor_0'")
        .replace("1:1:0:x", "1:1:7:x");
  }

  @Test
  void aProbeIsListedOnceIfItFailsAndNotIfItFindsTheService() throws XmlException {
    assertEquals(
        0, status(ONLINE, probe("last_failure_0", 0) + probe("last_0", 0)).failures().size());
    assertEquals(
        1, status(ONLINE, probe("last_failure_0", 1) + probe("last_0", 1)).failures().size());
  }

  @Test
  void aMonitorThatFindsTheServiceDeadHasFailed() throws XmlException {
    String monitor =
        operation(2, "monitor", 7).replace("/>", " interval='5000' exit-reason='gone'/>");
    assertEquals(
        "web monitor on n1 returned 7 (not running): gone",
        status(ONLINE, operation(1, "start", 0) + monitor).failures().getFirst().text());
  }

  @Test
  void maintenanceModeAndFailuresOnRemoteNodesAreShown() throws XmlException {
    ClusterStatus status =
        ClusterStatus.of(
            Xml.parse(
                """
                <cib have-quorum="1"><configuration>
                <crm_config><cluster_property_set id="o">
                  <nvpair id="m" name="maintenance-mode" value="true"/>
                </cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"/></nodes>
                <resources>
                  <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
                  <primitive id="web" class="ocf" provider="systole" type="Dummy"/>
                </resources></configuration>
                <status><node_state id="1" uname="n1" %s><lrm id="1"><lrm_resources>
                  <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">%s</lrm_resource>
                </lrm_resources></lrm></node_state>
                <node_state id="far" uname="far" remote_node="true" in_ccm="true"><lrm id="far"><lrm_resources>
                  <lrm_resource id="web" class="ocf" provider="systole" type="Dummy">%s</lrm_resource>
                </lrm_resources></lrm></node_state></status></cib>
                """
                    .formatted(ONLINE, operation(1, "start", 0), operation(1, "start", 1))));
    String text =
        String.join(
            "\n", new SummaryText(new Terminal(System.out, System.err, false)).lines(status));
    assertTrue(text.contains("maintenance-mode is on"), text);
    assertTrue(text.contains("web start on far returned 1 (error)"), text);
  }

  @Test
  void programsGetWhatPeopleSee() throws XmlException {
    ClusterStatus status = status(ONLINE, operation(1, "start", 0));
    Element xml = SummaryXml.of(status);
    Element resource = xml.at("resources", "resource").orElseThrow();
    assertEquals(Optional.of("Started"), resource.attribute("role"));
    assertEquals(Optional.of("Stopped"), resource.attribute("target_role"));
    assertEquals(Optional.of("n1"), resource.child("node").orElseThrow().attribute("name"));
    assertEquals(Optional.of("true"), xml.at("nodes", "node").orElseThrow().attribute("is_dc"));
    assertFalse(xml.toString().contains("\u001b"), "no colour in XML");
    Resource web = status.resources().getFirst();
    assertEquals("ocf:systole:Dummy", web.agent());
  }
}
