package io.systole.admin.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.simulate.Services;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TimeoutChecksTest {

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" have-quorum="1"><configuration><crm_config/>
      <nodes><node id="1" uname="n1"/></nodes>
      <resources><primitive id="db" class="ocf" provider="test" type="db"><operations>
      <op id="m" name="monitor" interval="10s" timeout="TIMEOUT"/>
      <op id="s" name="start" interval="0" timeout="TIMEOUT"/>
      </operations></primitive></resources><constraints/></configuration>
      <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
      expected="member"><lrm id="1"><lrm_resources>
      <lrm_resource id="db" class="ocf" provider="test" type="db">
      <lrm_rsc_op id="db_last_0" operation="start" interval="0" call-id="1" rc-code="0"
      op-status="0" transition-key="1:1:0:dc" exec-time="15000"/>
      </lrm_resource></lrm_resources></lrm></node_state>
      <hiccups><hiccup id="h" resource="db" node="n1" operation="monitor" interval="10000"
      longest="19000" longest-at="1"/></hiccups></status></cib>
      """;

  @Test
  void namesEachOperationUntilItsTimeoutIsLonger() throws XmlException {
    String monitor = "systole resource update db --op 'monitor interval=10s timeout=38s'";
    String start = "systole resource update db --op 'start interval=0s timeout=30s'";
    assertEquals(List.of(monitor, start), remedies("20s"));
    assertEquals(List.of(monitor), remedies("21s"));
    assertEquals(List.of(), remedies("38s"));
  }

  private static List<String> remedies(String timeout) throws XmlException {
    Findings out = new Findings();
    new TimeoutChecks(Services.present(Xml.parse(CIB.replace("TIMEOUT", timeout)))).check(out);
    return out.ofCluster().findings().stream().map(one -> one.remedy()).toList();
  }
}
