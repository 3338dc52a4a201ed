package io.systole.scheduler.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a repeated absence is news after all. */
class ProbeOnlyHistoriesTest {

  private static final String ABSENT =
      "<lrm_rsc_op id='r_last_0' operation='monitor' interval='0' call-id='1' rc-code='7'"
          + " op-status='0' transition-key='1:1:7:dc' last-rc-change='100'/>";

  private static final String SENT_TO_N2 =
      "<lrm_rsc_op id='r_last_0' operation='migrate_to' interval='0' call-id='5' rc-code='0'"
          + " op-status='0' transition-key='2:2:0:dc' last-rc-change='200' on_node='n3'"
          + " migrate_source='n3' migrate_target='n2'/>";

  private static final String OLD_FAILURE =
      "<transient_attributes id='t'><instance_attributes id='i'>"
          + "<nvpair id='c' name='fail-count-r#monitor_10000' value='1'/>"
          + "<nvpair id='l' name='last-failure-r#monitor_10000' value='50'/>"
          + "</instance_attributes></transient_attributes>";

  @Test
  void onlyTheFirstOfManyIsRead() throws XmlException {
    assertEquals(List.of("n1"), names(status(cluster("", ABSENT)).histories().keySet()));
  }

  @Test
  void aFailCountExpiresOnANodeThatHasNothingButAnAbsence() throws XmlException {
    ClusterState cluster = cluster(OLD_FAILURE, ABSENT);
    assertEquals(
        List.of("n2"), cluster.clearedFailCounts().stream().map(c -> c.node().name()).toList());
  }

  @Test
  void theTargetOfAMigrationKeepsItsHistory() throws XmlException {
    ResourceStatus status = status(cluster("", SENT_TO_N2));
    assertEquals(List.of("n2", "n3"), names(status.running()));
    assertEquals(List.of("n1", "n2", "n3"), names(status.histories().keySet()));
  }

  private static ResourceStatus status(ClusterState cluster) {
    return cluster.resources().getFirst().status();
  }

  private static List<String> names(Collection<Node> nodes) {
    return nodes.stream().map(Node::name).sorted().toList();
  }

  /** The resource is absent from n1 and n2. */
  private static ClusterState cluster(String attributesOfN2, String entryOfN3) throws XmlException {
    String cib =
        "<cib have-quorum='1' dc-uuid='n1'><configuration><nodes><node id='n1' uname='n1'/>"
            + "<node id='n2' uname='n2'/><node id='n3' uname='n3'/></nodes><resources>"
            + "<primitive id='r' class='lsb' type='r'><meta_attributes id='m'>"
            + "<nvpair id='f' name='failure-timeout' value='60'/></meta_attributes></primitive>"
            + "</resources></configuration><status>"
            + node("n1", "", ABSENT)
            + node("n2", attributesOfN2, ABSENT)
            + node("n3", "", entryOfN3)
            + "</status></cib>";
    return ClusterState.read(Xml.parse(cib), 1_000, Origin.LIVE);
  }

  private static String node(String name, String attributes, String entry) {
    return "<node_state id='"
        + name
        + "' uname='"
        + name
        + "'"
        + " in_ccm='true' crmd='online' join='member' expected='member'>"
        + attributes
        + "<lrm><lrm_resources><lrm_resource id='r' class='lsb' type='r'>"
        + entry
        + "</lrm_resource></lrm_resources></lrm></node_state>";
  }
}
