package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node keeps one entry and one state with the same id, whatever the CIB had before. */
class NodeListingTest {

  private static final String THREE = "[n1=1, n2=2, n3=3]";

  private final TestCluster cluster = new TestCluster(3);

  private void edit(CibEdit edit) {
    cluster.changeCib(
        ((EditResult.Applied) CibEdits.apply(cluster.cib, ImmutableList.of(edit))).cib());
    cluster.run();
  }

  /** Starts a node with an empty disk. Its executor answers before it receives the CIB. */
  private void startWithoutCib(int number) {
    Cib real = cluster.cib;
    cluster.cib = Cib.empty();
    cluster.boot(number, 1);
    cluster.run();
    cluster.changeCib(real);
    cluster.formView();
  }

  private static String ids(List<Element> elements) {
    return elements.stream()
        .map(one -> one.attribute("uname", "") + "=" + one.id())
        .sorted()
        .toList()
        .toString();
  }

  private void assertIds(String expected) {
    assertEquals(expected, ids(cluster.cib.nodes()));
    assertEquals(expected, ids(cluster.cib.status().children("node_state")));
  }

  @Test
  void aFormerRemoteNodeJoinsAsAMember() throws Exception {
    cluster.start(1, 2);
    edit(new CibEdit.Create("nodes", Xml.parse("<node id='n3' uname='n3' type='remote'/>")));
    edit(
        new CibEdit.Create(
            "status", Xml.parse("<node_state id='n3' uname='n3' remote_node='true'/>")));

    startWithoutCib(3);

    assertIds(THREE);
    NodeState state = new NodeState(cluster.cib.nodeState(node(3)).orElseThrow());
    assertTrue(state.hasJoined() && !state.isRemote());
  }

  @Test
  void aNewcomerLeavesTheStateOfALostNodeWithItsIdAlone() throws Exception {
    cluster.start(1, 2);
    edit(new CibEdit.Create("nodes", Xml.parse("<node id='3' uname='lost'/>")));
    edit(
        new CibEdit.Create(
            "status", Xml.parse("<node_state id='3' uname='lost' expected='member'/>")));

    startWithoutCib(3);

    assertIds("[lost=3, n1=1, n2=2, n3=n3]");
  }

  @Test
  void aSecondStateOfAMemberEndsWithTheNextRound() throws Exception {
    cluster.start(1, 2, 3);
    edit(new CibEdit.Create("status", Xml.parse("<node_state id='9' uname='n3'/>")));

    cluster.formView();

    assertIds(THREE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<node id='1' uname='other'/>",
        "<node id='7' uname='n1'/><node id='8' uname='n2'/><node id='9' uname='n3'/>",
        "<node id='2' uname='n1'/><node id='3' uname='n2'/><node id='1' uname='n3'/>"
      })
  void theNodesOfAnotherClustersConfigurationAreCorrectedBeforeAPlan(String nodes)
      throws Exception {
    cluster.start(1, 2, 3);
    Set<String> planned = new TreeSet<>();
    cluster.scheduler =
        cib -> {
          planned.add(ids(cib.at("configuration", "nodes").orElseThrow().children()));
          return TestGraphs.graph();
        };

    edit(new CibEdit.Replace("nodes", Xml.parse("<nodes>" + nodes + "</nodes>")));

    assertIds(THREE);
    assertEquals(Set.of(THREE), planned);
  }

  @Test
  void anAbsentNodeKeepsItsAttributesWhenAMemberNeedsItsId() throws Exception {
    cluster.start(1, 2, 3);
    cluster.crash(3);
    edit(new CibEdit.Delete("status", Element.of("node_state", "id", "3")));

    edit(
        new CibEdit.Replace(
            "nodes",
            Xml.parse(
                "<nodes><node id='1' uname='n3'><instance_attributes id='a'/></node>"
                    + "<node id='2' uname='n2'/><node id='3' uname='n1'/></nodes>")));

    assertEquals(THREE, ids(cluster.cib.nodes()));
    assertEquals("a", cluster.cib.nodes().getFirst().children().getFirst().id());
  }
}
