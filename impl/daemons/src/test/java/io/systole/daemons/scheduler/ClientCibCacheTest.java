package io.systole.daemons.scheduler;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.xml.Xml;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ClientCibCacheTest {

  @Test
  void anOldSchemaAndANameInAnotherCaseCount() throws Exception {
    Cib cib =
        Cib.of(
            Xml.parse(
                """
                <cib validate-with='pacemaker-1.2' have-quorum='1'><configuration><crm_config>
                <cluster_property_set id='o'><nvpair id='o1' name='stonith-enabled' value='false'/>
                <nvpair id='o2' name='default-action-timeout' value='240s'/></cluster_property_set>
                </crm_config><nodes><node id='1' uname='n1'/></nodes><resources>
                <primitive id='web' class='ocf' provider='systole' type='Dummy'/></resources>
                <constraints><rsc_location id='ban' rsc='web' node='N1' score='-INFINITY'/>
                </constraints></configuration><status><node_state id='1' uname='n1' in_ccm='true'
                crmd='online' join='member' expected='member'/></status></cib>
                """));

    String graph =
        Xml.write(new ClientCibCache(1, cib).plan(0, Duration.ZERO, false).graph().toXml());

    assertTrue(graph.contains("CRM_meta_timeout=\"240000\""), graph);
    assertFalse(graph.contains("web_start_0"), graph);
  }
}
