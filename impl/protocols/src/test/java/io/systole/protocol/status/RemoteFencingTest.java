package io.systole.protocol.status;

import static io.systole.protocol.status.RemoteCibs.REMOTE;
import static io.systole.protocol.status.RemoteCibs.SELF;
import static io.systole.protocol.status.RemoteCibs.connection;
import static io.systole.protocol.status.RemoteCibs.host;
import static io.systole.protocol.status.RemoteCibs.member;
import static io.systole.protocol.status.RemoteCibs.modified;
import static io.systole.protocol.status.RemoteCibs.remote;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.TransitionGraph;
import io.systole.kernel.Epoch;
import io.systole.protocol.controller.CibFactCollector;
import io.systole.protocol.controller.ControllerConstants;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.controller.TestGraphs;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerEvent.OperationDue.Fencing;
import io.systole.protocol.transition.TransitionRun;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The DC records the fencing of a remote node in the CIB alone. */
class RemoteFencingTest {

  @Test
  void aNodeIsRemoteByItsStateUnlessTheClusterListsIt() throws Exception {
    assertTrue(RemoteCibs.IDS.isRemote(member(remote("", "")).cib(), REMOTE));
    assertFalse(RemoteCibs.IDS.isRemote(member("").cib(), REMOTE));
    assertFalse(RemoteCibs.IDS.isRemote(member("<node_state id='r' uname='r'/>").cib(), REMOTE));
    assertFalse(
        RemoteCibs.IDS.isRemote(
            member("<node_state id='1' uname='n1' remote_node='true'/>").cib(), SELF));
  }

  @Test
  void aSuccessMarksTheNodeAndVoidsAllThatIsKnownOfIt() throws Exception {

    assertEquals(
        List.of(
            upkeep(modified("in_ccm='false' node_fenced='77'")),
            upkeep(HistoryEdits.dropAll("r")),
            new StatusEffect.PurgeAttributes(REMOTE),
            new StatusEffect.UpdateLedger(new LedgerEvent.NodeFenced(REMOTE)),
            new StatusEffect.Plan(new PlannerEvent.RemoteFenced(REMOTE))),
        RemoteFencing.record(member(remote("", "")), RemoteCibs.IDS, REMOTE));
  }

  private static StatusEffect upkeep(CibEdit edit) {
    return StatusEffect.upkeep(ImmutableList.of(edit));
  }

  @ParameterizedTest
  @CsvSource({
    "n1, r_last_failure_0, 5, true",
    "n1, r_last_failure_0, 0, false",
    "n1, r_monitor_5, 5, false",
    "n2, r_last_failure_0, 5, false"
  })
  void aNodeIsEmptyOnlyIfItsHostIsAMemberAndHasReportedTheLoss(
      String holder, String entry, int interval, boolean empty) throws Exception {
    String monitor =
        "<lrm_rsc_op id='%s' operation='monitor' interval='%d'/>".formatted(entry, interval);
    StatusState status =
        member(host(connection(monitor)) + remote("connection_host='" + holder + "'", ""));

    assertEquals(empty, RemoteFencing.showsNothing(status.cib(), REMOTE, Set.of(SELF)));
  }

  @ParameterizedTest
  @CsvSource({"r, remote, true", "r, member, false", "other, remote, false"})
  void aNodeWithoutAStateIsRemoteByTheConfiguration(String name, String type, boolean remote)
      throws Exception {
    String node = "<node id='7' uname='%s' type='%s'/>".formatted(name, type);

    assertEquals(remote, RemoteCibs.IDS.isRemote(member(node, "").cib(), REMOTE));
  }

  @ParameterizedTest
  @CsvSource({
    // The operation of the connection, the planned fencing and its target, the mark in the CIB.
    "start, reboot, r, 0, true",
    "start, reboot, r, 5, false",
    "start, on, r, 0, false",
    "start, reboot, n1, 0, false",
    "stop, reboot, r, 0, false"
  })
  void aConnectionDoesNotStartBeforeItsPlannedFencingIsRecorded(
      String operation, String fencing, String target, int fenced, boolean forbidden)
      throws Exception {
    Element connect =
        TestGraphs.operation(2, "r", operation, 1)
            .withChildren(
                List.of(
                    Element.of(
                        "primitive",
                        "id",
                        "r",
                        "class",
                        "ocf",
                        "provider",
                        "pacemaker",
                        "type",
                        "remote")));
    Element fence =
        TestGraphs.event(1, "stonith", 1, "CRM_meta_stonith_action", fencing)
            .with("on_node", target);
    TransitionGraph graph = GraphReader.read(TestGraphs.graph(fence, connect));
    TransitionRun run = TransitionRun.at(graph, ImmutableSortedMap.of(), Optional.empty());
    CibFactCollector facts =
        dc(
            member(remote("node_fenced='" + fenced + "'", "")),
            new TransitionState(1, Optional.of(run)));
    GraphAction action = graph.synapses().getLast().action();

    PlannerEvent due =
        facts.operationDue(action, (ExecutablePlanAction.Operate) facts.task(action));

    assertEquals(
        forbidden ? Fencing.UNDER_WAY : Fencing.NONE, ((PlannerEvent.OperationDue) due).fencing());
  }

  private static CibFactCollector dc(StatusState status, TransitionState transition) {
    ControllerState idle = ControllerState.initial(SELF, Optional.empty());
    DcRound round =
        new DcRound(
            new Epoch(3, SELF),
            true,
            ImmutableSortedSet.of(SELF),
            ImmutableSortedSet.of(),
            ImmutableSortedMap.of(),
            false);
    return CibFactCollector.of(
        new ControllerConstants(SELF, RemoteCibs.IDS.engine(), "uuid"),
        new ControllerState(
            idle.election(),
            idle.join(),
            idle.participation(),
            new NodesState(NodeTracker.NONE, Optional.of(round), idle.nodes().early()),
            idle.leadership(),
            idle.planner(),
            transition,
            idle.ledger(),
            idle.orders(),
            status,
            idle.proposals()));
  }
}
