package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.WebService.running;
import static io.systole.protocol.controller.WebService.runsOn;
import static io.systole.protocol.controller.WebService.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.nodes.NodesRefusal;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the controller's handling of fencings: its own, those of others, late and failed ones. */
class ControllerFencingTest {

  @Test
  void aFencingThatKeepsFailingIsTriedAgainAtGrowingIntervals() {
    TestCluster cluster = running();
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    Timer retry = Timer.of(Timer.Kind.FENCING_RETRY);
    List<Long> pauses = new ArrayList<>();
    for (int attempt = 0; attempt < 12; attempt++) {
      pauses.add(cluster.at(1).timers.getOrDefault(retry, Duration.ZERO).toSeconds());
      cluster.fire(1, retry);
    }
    assertEquals("[2, 4, 8, 16, 32, 60, 60, 60, 60, 300, 300, 300]", pauses.toString());
    assertFalse(runsOn(cluster.cib.root(), 3));
    cluster.fencingSucceeds = true;
    cluster.fire(1, retry);
    assertTrue(runsOn(cluster.cib.root(), 3));
  }

  @Test
  void aFencingFromBeforeANodeCameBackIsNotBelieved() {
    TestCluster cluster = running();
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    Optional<Refusal> refusal =
        cluster
            .at(1)
            .happen(
                new ControllerEvent.FencingHeard(
                    node(2), "off", true, Optional.of(new Epoch(0, node(3)))));
    assertEquals(Optional.of(NodesRefusal.STALE_FENCING), refusal);
    assertEquals("member", state(cluster.cib.root(), 2, "expected"));
    cluster.happen(
        1,
        new ControllerEvent.FencingHeard(node(2), "off", true, Optional.of(new Epoch(2, node(3)))));
    assertEquals("down", state(cluster.cib.root(), 2, "expected"));
    assertTrue(runsOn(cluster.cib.root(), 3));
  }

  @Test
  void aNodeThatWasFencedWhileItWasThereIsNotFencedAgainWhenItGoes() {
    TestCluster cluster = running();
    cluster.happen(
        1,
        new ControllerEvent.FencingHeard(
            node(2), "reboot", true, Optional.of(new Epoch(1, node(1)))));
    cluster.story.clear();
    cluster.crash(2);
    assertFalse(cluster.story.contains("n1 has n2 fenced: off"), cluster.story::toString);
    assertEquals("down", state(cluster.cib.root(), 2, "expected"));
    assertTrue(runsOn(cluster.cib.root(), 3), cluster.story::toString);
  }

  @Test
  void aFencingThatEndsBetweenTwoRoundsIsNotForgotten() {
    TestCluster cluster = running();
    cluster
        .at(1)
        .happen(
            new ControllerEvent.ViewChanged(
                new View(
                    new ViewId(50, node(1)),
                    ImmutableSortedSet.of(node(1), node(3)),
                    ImmutableSortedSet.of(node(1), node(3)),
                    2,
                    true)));
    assertTrue(cluster.at(1).state().dc().isEmpty());
    cluster
        .at(1)
        .happen(new ControllerEvent.FenceEnded(new Epoch(1, node(1)), node(2), "off", true, ""));
    cluster.story.clear();
    cluster.crash(2);
    assertFalse(cluster.story.contains("n1 has n2 fenced: off"), cluster.story::toString);
    assertTrue(runsOn(cluster.cib.root(), 3), cluster.story::toString);
  }

  @Test
  void aFencingOfANodeThatHasComeBackSinceCountsForNothing() {
    TestCluster cluster = running();
    cluster.crash(2);
    cluster.restartController(2, 2);
    assertEquals("member", state(cluster.cib.root(), 2, "expected"));
    var late = new ControllerEvent.FenceEnded(new Epoch(2, node(1)), node(2), "off", true, "");
    // The first such result is noted for the node's admission, so that step is no refusal.
    cluster.happen(1, late);
    assertEquals(Optional.of(ControllerRefusal.NOTHING_TO_DO), cluster.at(1).happen(late));
    assertFalse(cluster.at(1).state().nodes().tracker().isFenced(node(2)));
    assertEquals("member", state(cluster.cib.root(), 2, "expected"));
  }

  @Test
  void aNodeThatIsLostWhileItLeavesIsFenced() {
    TestCluster cluster = running();
    cluster.scheduler = cib -> graph();
    cluster.happen(2, new ControllerEvent.LeaveRequested(4711));
    assertTrue(cluster.cib.root().toString().contains("shutdown"));
    cluster.scheduler = WebService::webOnTwo;
    cluster.crash(2);
    assertFalse(cluster.cib.root().toString().contains("shutdown"));
    assertTrue(cluster.story.contains("n1 has n2 fenced: off"), cluster.story::toString);
  }

  @Test
  void aFencedNodeThatIsBackBeforeItWasMissedIsNotWaitedFor() {
    TestCluster cluster = running();
    cluster
        .at(1)
        .happen(
            new ControllerEvent.ViewChanged(
                new View(
                    new ViewId(50, node(1)),
                    ImmutableSortedSet.of(node(1), node(2), node(3)),
                    ImmutableSortedSet.of(node(1), node(3)),
                    2,
                    true)));
    cluster
        .at(1)
        .happen(new ControllerEvent.FenceEnded(new Epoch(1, node(1)), node(2), "off", true, ""));
    cluster.story.clear();
    cluster.killController(2);
    assertFalse(cluster.dc().state().dc().orElseThrow().held());
    assertFalse(cluster.story.contains("n1 has n2 fenced: off"), cluster.story::toString);
    assertTrue(runsOn(cluster.cib.root(), 3), cluster.story::toString);
  }

  @Test
  void aFencingEndsTheWaitForAController() {
    TestCluster cluster = running();
    cluster.killController(2);
    assertTrue(cluster.dc().state().dc().orElseThrow().held());
    cluster.happen(
        1,
        new ControllerEvent.FencingHeard(
            node(2), "reboot", true, Optional.of(new Epoch(1, node(1))), false));
    assertEquals("down", state(cluster.cib.root(), 2, "expected"));
    assertTrue(runsOn(cluster.cib.root(), 3), cluster.story::toString);
    assertFalse(cluster.at(1).timers.containsKey(new Timer(Timer.Kind.RETURN_LIMIT, "n2")));
  }

  @Test
  void aNodeThatWasFencedAndStillRunsStops() {
    TestCluster cluster = running();
    Optional<Epoch> now = Optional.of(new Epoch(1, node(1)));
    cluster.happen(2, new ControllerEvent.FencingHeard(node(2), "on", true, now, false));
    cluster.happen(2, new ControllerEvent.FencingHeard(node(2), "off", false, now, false));
    Optional<Epoch> earlier = Optional.of(new Epoch(0, node(1)));
    cluster.happen(2, new ControllerEvent.FencingHeard(node(2), "off", true, earlier, false));
    String stops = "n2 stops at once: the cluster has fenced this node (off)";
    assertFalse(cluster.story.contains(stops), cluster.story::toString);
    cluster.happen(2, new ControllerEvent.FencingHeard(node(2), "off", true, now, false));
    assertTrue(cluster.story.contains(stops), cluster.story::toString);
  }

  @Test
  void aNodeWithoutAStateThatIsFencedBetweenTwoRoundsIsNotFencedAgain() {
    TestCluster cluster = running();
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    ImmutableSortedSet<NodeName> rest = ImmutableSortedSet.of(node(1), node(3));
    cluster
        .at(1)
        .happen(
            new ControllerEvent.ViewChanged(
                new View(new ViewId(50, node(1)), rest, rest, 2, true)));
    assertTrue(cluster.at(1).state().dc().isEmpty());
    CibEdit unseen = new CibEdit.Delete("status", Element.of("node_state", "id", "2"));
    cluster.changeCib(
        ((EditResult.Applied) CibEdits.apply(cluster.cib, ImmutableList.of(unseen))).cib());
    cluster
        .at(1)
        .happen(new ControllerEvent.FenceEnded(new Epoch(2, node(1)), node(2), "off", true, ""));
    cluster.story.clear();
    cluster.formView();
    cluster.run();
    assertEquals("down", state(cluster.cib.root(), 2, "expected"), cluster.story::toString);
  }

  @Test
  void aMachineOutsideTheCibGetsNoState() {
    TestCluster cluster = running();
    NodeName spare = new NodeName("spare");
    cluster.happen(1, new ControllerEvent.FencingHeard(spare, "off", true, Optional.empty()));
    assertTrue(cluster.at(1).state().nodes().tracker().isFenced(spare));
    cluster.formView();
    cluster.run();
    assertEquals(Optional.empty(), cluster.cib.nodeState(spare));
  }

  @Test
  void anOrderToFenceEndsTheUnfencingWhateverComesOfIt() {
    TestCluster cluster = running();
    String unfenced = "#node-unfenced";
    cluster.happen(1, new ControllerEvent.AttributeChanged(node(2), unfenced, Optional.of("7")));
    assertTrue(attributesOf(cluster, 2).containsKey(unfenced));
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    assertFalse(attributesOf(cluster, 2).containsKey(unfenced), cluster.story::toString);
  }

  private static Map<String, String> attributesOf(TestCluster cluster, int node) {
    return cluster
        .at(1)
        .state()
        .status()
        .attributes()
        .orElseThrow()
        .getOrDefault(node(node), ImmutableSortedMap.of());
  }
}
