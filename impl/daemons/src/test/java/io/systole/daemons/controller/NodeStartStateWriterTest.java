package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.daemons.runtime.ManualNode;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a cluster node writes its start state. */
class NodeStartStateWriterTest {
  private static final Element NOTHING = Element.of("lrm_resources");

  @TempDir private Path folder;

  private ManualNode node() throws Exception {
    return new ManualNode(
        folder,
        NodeSettings.engine(1)
            + "<agents ocf='/o' fence='/f'>"
            + "<variable name='PCMK_node_start_state' value='standby'/></agents>");
  }

  private static NodeStartStateWriter started(ManualNode node, Element history) {
    CibClient client = new CibClient(node, (_, _) -> {});
    node.loop().post("open", client::open);
    node.driver().settle();
    NodeStartStateWriter state = new NodeStartStateWriter(node, client);
    state.received(new ControllerEvent.HistoryTold(history));
    return state;
  }

  private static int changesAfterProposal(ManualNode node, NodeStartStateWriter state, Cib cib) {
    node.loop().post("proposal", () -> state.beforeProposal(cib));
    node.driver().settle();
    return node.played("cib").asked("change");
  }

  @Test
  void aChangeWhoseAnswerIsLostIsSentAgainAndAnAcceptedOneIsNot() throws Exception {
    ManualNode node = node();
    NodeStartStateWriter state = started(node, NOTHING);
    assertEquals(1, changesAfterProposal(node, state, Cib.empty()));
    assertEquals(1, changesAfterProposal(node, state, Cib.empty()));
    state.received(new ControllerEvent.Disconnected(LocalDaemon.CIB));
    assertEquals(2, changesAfterProposal(node, state, Cib.empty()));
    node.played("cib").answers("change", Element.of("changed"));
    node.driver().settle();
    state.received(new ControllerEvent.Disconnected(LocalDaemon.CIB));
    assertEquals(2, changesAfterProposal(node, state, Cib.empty()));
  }

  @Test
  void aNodeThatKnowsResourcesHasNotJustStarted() throws Exception {
    ManualNode node = node();
    Element web = Element.of("lrm_resource", "id", "web").plus(Element.of("lrm_rsc_op"));
    NodeStartStateWriter state = started(node, NOTHING.plus(web));
    assertEquals(0, changesAfterProposal(node, state, Cib.empty()));
  }

  @Test
  void aTakeoverInMaintenanceModePutsNoNodeIntoStandby() throws Exception {
    ManualNode node = node();
    Cib cib =
        Cib.of(
            Xml.parse(
                """
                <cib epoch='1' num_updates='0' admin_epoch='0'><configuration><crm_config>
                <cluster_property_set id='o'>
                <nvpair id='m' name='maintenance-mode' value='true'/>
                </cluster_property_set></crm_config>
                <nodes/><resources/><constraints/></configuration>
                <status/></cib>\
                """));
    assertEquals(0, changesAfterProposal(node, started(node, NOTHING), cib));
  }
}
