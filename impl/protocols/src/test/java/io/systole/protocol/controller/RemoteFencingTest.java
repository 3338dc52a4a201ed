package io.systole.protocol.controller;

import static io.systole.protocol.controller.RemoteSteps.EPOCH;
import static io.systole.protocol.controller.RemoteSteps.REMOTE;
import static io.systole.protocol.controller.RemoteSteps.SELF;
import static io.systole.protocol.controller.RemoteSteps.connection;
import static io.systole.protocol.controller.RemoteSteps.dc;
import static io.systole.protocol.controller.RemoteSteps.host;
import static io.systole.protocol.controller.RemoteSteps.member;
import static io.systole.protocol.controller.RemoteSteps.modified;
import static io.systole.protocol.controller.RemoteSteps.remote;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.TransitionGraph;
import io.systole.protocol.transition.TransitionRun;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The DC records the fencing of a remote node in the CIB alone. */
class RemoteFencingTest {

  @Test
  void aNodeIsRemoteByItsStateUnlessTheClusterListsIt() throws Exception {
    assertTrue(RemoteFencing.isRemote(member(remote("", "")), REMOTE));
    assertFalse(RemoteFencing.isRemote(member(""), REMOTE));
    assertFalse(RemoteFencing.isRemote(member("<node_state id='r' uname='r'/>"), REMOTE));
    assertFalse(
        RemoteFencing.isRemote(member("<node_state id='1' uname='n1' remote_node='true'/>"), SELF));
  }

  @Test
  void aSuccessMarksTheNodeAndVoidsAllThatIsKnownOfIt() throws Exception {
    StepContext step = dc(remote("", ""));
    step.set(step.state().withNodes(step.state().nodes().fencingFailed(REMOTE)));

    RemoteFencing.succeeded(step, REMOTE, EPOCH.number());

    assertEquals(
        List.of(modified("in_ccm='false' node_fenced='77'"), HistoryEdits.dropAll("r")),
        step.state().proposals().waiting().stream().flatMap(b -> b.edits().stream()).toList());
    assertEquals(List.of(new ControllerEffect.PurgeAttributes(REMOTE)), step.end().effects());
    assertEquals(Map.of(), step.state().nodes().fencingFailures());
  }

  @Test
  void onlyTheDcOfTheRequestRecordsASuccess() throws Exception {
    for (StepContext step : List.of(member(remote("", "")), dc(remote("", "")))) {
      ControllerState before = step.state();

      RemoteFencing.succeeded(step, REMOTE, EPOCH.number() - 1);

      assertEquals(before, step.state());
    }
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
    StepContext step =
        dc(host(connection(monitor)) + remote("connection_host='" + holder + "'", ""));

    assertEquals(empty, RemoteFencing.isEmpty(step, step.state().dc().orElseThrow(), REMOTE));
  }

  @ParameterizedTest
  @CsvSource({"r, remote, true", "r, member, false", "other, remote, false"})
  void aNodeWithoutAStateIsRemoteByTheConfiguration(String name, String type, boolean remote)
      throws Exception {
    String node = "<node id='7' uname='%s' type='%s'/>".formatted(name, type);

    assertEquals(remote, RemoteFencing.isRemote(member(node, ""), REMOTE));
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
    StepContext step = dc(remote("node_fenced='" + fenced + "'", ""));
    step.set(step.state().withTransition(new TransitionState(1, Optional.of(run))));

    assertEquals(forbidden, RemoteFencing.holdsBack(step, graph.synapses().getLast().action()));
  }
}
