package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeIdsTest {

  @Test
  void aMemberDoesNotTakeTheIdOfItsTimeAsARemoteNode() throws Exception {
    StatusState state =
        RemoteCibs.member(
            "<node_state id='n1' uname='n1' remote_node='true'/><node_state id='7' uname='n1'/>");

    assertEquals("7", RemoteCibs.IDS.of(state.cib(), RemoteCibs.SELF));
  }

  /** The member n1 takes the id 1 from n2, whose id in the engine the entry of n3 has. */
  @Test
  void aDisplacedNodeDoesNotTakeTheIdOfAnotherEntry() throws Exception {
    StatusState state =
        RemoteCibs.member(
            "<node id='1' uname='n2'/><node id='2' uname='n3'/>",
            "<node_state id='1' uname='n1'/>");
    NodeIds ids = RemoteCibs.ids(new NodeName("n2"), "2");

    EditResult after =
        CibEdits.apply(
            state.cib(), NodeEntryWriter.entries(state.cib(), ids, Set.of(RemoteCibs.SELF)));

    assertEquals(
        List.of("n2", "2", "1"),
        Lists.transform(((EditResult.Applied) after).cib().nodes(), Element::id));
  }

  /** Patterns of fencing levels, the watchdog and the attributes use the node's own spelling. */
  @ParameterizedTest
  @CsvSource({
    // The entries; the name in the absent node's state; its name in the engine; the result.
    "2=N2, n2, other, 2=n2",
    "7=N2, n2, other, 2=n2",
    "2=N2, other, n2, 2=n2",
    "2=n2, N2, n2, 2=n2",
    "2=N2, other, other, 2=N2"
  })
  void theEntryOfAnAbsentNodeIsSpelledAsTheNodeSpellsItself(
      String entry, String inState, String inEngine, String wanted) throws Exception {
    Cib cib =
        RemoteCibs.configured(
                "<nodes><node id='%s' uname='%s'/></nodes>".formatted((Object[]) entry.split("=")),
                "<node_state id='%s' uname='%s'/>"
                    .formatted(inState.equals("other") ? "9" : "2", inState))
            .cib();
    NodeIds ids =
        new NodeIds(
            RemoteCibs.SELF,
            ImmutableSortedMap.of(new NodeName(inEngine), inEngine.equals("other") ? "9" : "2"),
            ImmutableSortedSet.of());

    var edits = NodeEntryWriter.entries(cib, ids, Set.of());
    Cib after = edits.isEmpty() ? cib : ((EditResult.Applied) CibEdits.apply(cib, edits)).cib();

    assertEquals(
        List.of(wanted),
        Lists.transform(after.nodes(), node -> node.id() + "=" + node.attribute("uname", "")));
    assertEquals(List.of(), NodeEntryWriter.entries(after, ids, Set.of()));
  }

  /** The engine gives id 3 to the node that joins. The CIB has n3 with that id and an attribute. */
  @ParameterizedTest
  @CsvSource({"n4, down, 3 n4 0", "n4, member, 3 n3 1 n4 n4 0", "N3, member, 3 N3 1"})
  void anIdIsUsedAgainOnlyIfItsNodeIsGone(String joins, String expected, String nodes)
      throws Exception {
    Cib cib =
        Cib.of(
            Xml.parse(
                "<cib><configuration><nodes><node id='3' uname='n3'><instance_attributes id='a'/>"
                    + "</node></nodes></configuration><status><node_state id='3' uname='n3'"
                    + (" in_ccm='false' crmd='offline' expected='"
                        + expected
                        + "'/></status></cib>")));
    NodeName node = new NodeName(joins);
    NodeIds ids = RemoteCibs.ids(node, "3");

    Cib after =
        ((EditResult.Applied) CibEdits.apply(cib, NodeEntryWriter.entries(cib, ids, Set.of(node))))
            .cib();

    assertEquals(
        nodes,
        String.join(
            " ",
            after.nodes().stream()
                .map(one ->
                    one.id() + " " + one.attribute("uname", "") + " " + one.children().size())
                .toList()));
  }
}
