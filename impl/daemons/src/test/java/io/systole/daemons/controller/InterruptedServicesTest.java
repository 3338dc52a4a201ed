package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class InterruptedServicesTest {

  private static final Interruption IP = new Interruption("site", "ip", false);
  private static final Interruption DB = new Interruption("db-clone", "db", true);
  private static final Interruption PING = new Interruption("ping-clone", "ping", false);

  @Test
  void aCloneIsInterruptedOnlyWithItsLastOrPromotedInstance() throws Exception {
    assertEquals(Set.of(IP, DB), lost("n1", Set.of("n1")));
    assertEquals(Set.of(), lost("n2", Set.of("n2")));
    assertEquals(Set.of(PING), lost("n2", Set.of("n1", "n2")));
  }

  @Test
  void soItIsWithAFailedMonitor() throws Exception {
    assertEquals(List.of(IP), failed("ip", "n1"));
    assertEquals(List.of(DB), failed("db", "n1"));
    assertEquals(List.of(), failed("db", "n2"));
    assertEquals(List.of(), failed("ping", "n1"));
  }

  private static Set<Interruption> lost(String node, Set<String> gone) throws Exception {
    return Set.copyOf(
        InterruptedServices.ofNode(Services.present(cib().root()), node, gone::contains)
            .interrupted());
  }

  private static List<Interruption> failed(String resource, String node) throws Exception {
    return new InterruptedServices()
        .ofOperation(
            cib(), new InterruptedServices.OperationOutcome(resource, node, "monitor", true));
  }

  private static Cib cib() throws Exception {
    String text =
        """
        <cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9' have-quorum='1'>
        <configuration><crm_config/><nodes><node id='n1' uname='n1'/><node id='n2' uname='n2'/></nodes>
        <resources><group id='site'><primitive id='ip' AGENT/></group>
        <clone id='ping-clone'><primitive id='ping' AGENT/></clone>
        <clone id='db-clone'><meta_attributes id='m'><nvpair id='p' name='promotable' value='true'/>
        </meta_attributes><primitive id='db' AGENT/></clone></resources><constraints/></configuration>
        <status>%s%s</status></cib>
        """
            .formatted(
                node("n1", ran("ip", "start") + ran("ping", "start") + ran("db", "promote")),
                node("n2", ran("ping", "start") + ran("db", "start")));
    return Cib.of(Xml.parse(text.replace("AGENT", "class='ocf' provider='test' type='spy'")));
  }

  private static String node(String name, String history) {
    return """
    <node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member' expected='member'>
    <lrm id='%1$s'><lrm_resources>%2$s</lrm_resources></lrm></node_state>
    """
        .formatted(name, history);
  }

  private static String ran(String id, String operation) {
    return """
    <lrm_resource id='%1$s' AGENT><lrm_rsc_op id='%1$s_last_0' operation='%2$s'
     operation_key='%1$s_%2$s_0' call-id='1' rc-code='0' op-status='0' interval='0' transition-key='1:1:0:x'/></lrm_resource>
    """
        .formatted(id, operation);
  }
}
