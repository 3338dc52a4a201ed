package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.NodeMembershipStatus;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An administrator removes a node while edits of the DC are on their way to the CIB. */
final class RemovedNodeTest {
  private static final NodeName REMOVED = new NodeName("n2");
  private static final NodeName NEW = new NodeName("n3");
  private static final NodeIds IDS =
      new NodeIds(
          RemoteCibs.SELF,
          ImmutableSortedMap.of(RemoteCibs.SELF, "1", NEW, "2"),
          ImmutableSortedSet.of(RemoteCibs.SELF));

  @Test
  void aNewNodeGetsItsId() throws Exception {
    Cib before =
        RemoteCibs.member(
                "<node id='1' uname='n1'/><node id='2' uname='n2'/>",
                "<node_state id='2' uname='n2' in_ccm='false' crmd='offline' join='down'"
                    + " expected='down'/>")
            .cib();
    Cib removed = RemoteCibs.member("<node id='1' uname='n1'/>", "").cib();

    Cib late = applied(removed, round(before));
    assertTrue(late.nodeState(REMOVED).isPresent());

    assertEquals("2", IDS.ofMember(applied(late, round(late)), NEW));
  }

  /** The next round would take a state without the mark for a lost cluster node. */
  @Test
  void aLateAttributeMakesNoClusterNodeOfARemoteNode() throws Exception {
    NodeName remote = new NodeName("r");
    StatusState before =
        RemoteCibs.member(RemoteCibs.remote("in_ccm='false'", ""))
            .withAttributes(
                Optional.of(ImmutableSortedMap.of(remote, ImmutableSortedMap.of("a", "1"))));

    Cib late =
        applied(
            RemoteCibs.member("").cib(),
            TransientAttributesWriter.corrections(before, IDS, IDS.members()));

    assertTrue(NodeIds.isOfRemote(late.nodeState(remote).orElseThrow()));
  }

  private static Cib applied(Cib cib, ImmutableList<CibEdit> edits) {
    return ((EditResult.Applied) CibEdits.apply(cib, edits)).cib();
  }

  private static ImmutableList<CibEdit> round(Cib cib) {
    StatusEvent.RoundCompleted round =
        new StatusEvent.RoundCompleted(
            ImmutableSortedMap.of(
                RemoteCibs.SELF, NodeMembershipStatus.MEMBER, REMOVED, NodeMembershipStatus.LOST),
            IDS,
            IDS.members(),
            true,
            Optional.empty());
    return ((StatusEffect.Propose) JoinResultWriter.write(cib, round, Map.of()).getLast()).edits();
  }
}
