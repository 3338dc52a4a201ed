package io.systole.tools.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.status.ClusterStatus;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SickNodeStatusTest {

  @Test
  void sickNodesAreNamedWithTheReason() throws XmlException {
    ClusterStatus status =
        ClusterStatus.of(
            Xml.parse(
                """
                <cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0">
                <configuration><crm_config/>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
                <resources/><constraints/></configuration><status>
                <node_state id="1" in_ccm="true" crmd="online" join="member" systole_fault=""/>
                <node_state id="2" in_ccm="true" crmd="online" join="member">
                <transient_attributes id="2"><instance_attributes id="s">
                <nvpair id="d" name="#sick-disk" value="its disk fails"/>
                </instance_attributes></transient_attributes></node_state>
                <node_state id="3" in_ccm="false" crmd="offline" systole_fault="its executor is away"/>
                </status></cib>
                """));

    assertEquals(
        List.of("", "its disk fails", "its executor is away"),
        SummaryXml.of(status).child("nodes").orElseThrow().children().stream()
            .map(node -> node.attribute("fault", ""))
            .toList());
  }
}
