package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.WebService.running;
import static io.systole.protocol.controller.WebService.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.NodeState;
import io.systole.kernel.Epoch;
import io.systole.protocol.nodes.JoinAdmission;
import io.systole.protocol.nodes.LocalDaemon;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node n2 returns while its fencing is under way. */
class AdmissionTest {

  private TestCluster cluster = running();
  private long boots = 1;

  @BeforeEach
  void planTheFencingOfAMemberThatHasNotJoined() {
    cluster.scheduler =
        cib ->
            state(cib, 2, "expected").equals("member") && !state(cib, 2, "join").equals("member")
                ? TestGraphs.graph(TestGraphs.event(1, "stonith", 2))
                : TestGraphs.graph();
  }

  @Test
  void aNodeJoinsAtOnceUnlessItHasOvertakenASuccess() {
    end(crashAndReturn(), false);
    crashAndReturn();
    assertTrue(isMember());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterThatItWaitsForTheEndOfItsFencing(boolean succeeded) {
    Epoch request = barred();
    assertEquals(JoinAdmission.REASON, state(cluster.cib.root(), 2, NodeState.FAULT));
    end(request, succeeded);
    assertTrue(isMember());
    assertNoFurtherFencing();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFencingOfABarredNodeCountsAlsoBeforeTheEngineMissesIt(boolean twoNodes) {
    if (twoNodes) {
      TestCluster pair = new TestCluster(2);
      pair.scheduler = cluster.scheduler;
      cluster = pair.start(1, 2);
    }
    Epoch request = barred();
    cluster.paused.add(node(2));
    end(request, true);
    cluster.crash(2);
    assertEquals("down", state(cluster.cib.root(), 2, "expected"));
    assertNoFurtherFencing();
  }

  @Test
  void anEarlyRequestBarsItToo() {
    cluster = EarlyFencingTest.with("batch-limit", "0");
    cluster.scheduler = _ -> TestGraphs.graph();
    end(barred(), true);
    assertTrue(isMember());
  }

  @Test
  void aJoinUnderAnotherDcMakesTheFencingWorthless() {
    Epoch request = barred();
    cluster
        .nodes
        .values()
        .forEach(each -> each.happen(new ControllerEvent.EpochSeen(new Epoch(50, node(3)))));
    cluster.formView();
    assertEquals(node(3), cluster.dc().name);
    end(request, true);
    assertFalse(cluster.at(1).state().nodes().tracker().isFenced(node(2)));
  }

  @Test
  void anAbsentNodeIsFencedAnewInEachRound() {
    barred();
    cluster.crash(2);
    cluster.story.clear();
    cluster.formView();
    assertTrue(cluster.story.toString().contains("has n2 fenced"), cluster.story::toString);
  }

  @Test
  void theEndOfAnUnfencingDoesNotLetItIn() {
    cluster.happen(1, new ControllerEvent.FenceEnded(barred(), node(2), "on", true, ""));
    assertFalse(isMember());
  }

  @Test
  void itJoinsWhenTheFencerDeclinesTheRequest() {
    cluster.happen(1, new ControllerEvent.EarlyFencingDeclined(barred(), node(2)));
    assertTrue(isMember());
  }

  @Test
  void itWaitsForAllRequestsThatMayResetIt() {
    Epoch first = barred();
    Epoch second = crashAndReturn();
    end(first, true);
    cluster.formView();
    assertFalse(isMember());
    assertEquals("down", state(cluster.cib.root(), 2, "expected"));
    assertEquals("down", state(cluster.cib.root(), 2, "join"));
    end(second, true);
    assertTrue(isMember());
    assertNoFurtherFencing();
  }

  @Test
  void aRequestFromBeforeItsLastJoinDoesNotBarIt() {
    Epoch first = crashAndReturn();
    crashAndReturn();
    end(first, true);
    cluster.formView();
    assertTrue(isMember());
  }

  @Test
  void itJoinsWhenTheFencerIsLost() {
    barred();
    cluster.happen(1, new ControllerEvent.Disconnected(LocalDaemon.FENCER));
    assertTrue(isMember());
  }

  @Test
  void itJoinsWhenTheFencerDoesNotAnswerInTime() {
    barred();
    cluster.fire(1, new Timer(Timer.Kind.FENCING, "n2"));
    assertTrue(isMember());
  }

  private Epoch barred() {
    end(crashAndReturn(), true);
    Epoch request = crashAndReturn();
    assertFalse(isMember());
    return request;
  }

  /** Returns the epoch of the request. */
  private Epoch crashAndReturn() {
    cluster.fencerAnswers = false;
    cluster.crash(2);
    Epoch request = cluster.at(1).state().seen();
    cluster.story.clear();
    cluster.restartController(2, ++boots);
    return request;
  }

  private void end(Epoch request, boolean succeeded) {
    cluster.happen(1, new ControllerEvent.FenceEnded(request, node(2), "reboot", succeeded, ""));
  }

  private boolean isMember() {
    return cluster.at(1).state().dc().orElseThrow().members().contains(node(2));
  }

  private void assertNoFurtherFencing() {
    assertFalse(cluster.story.toString().contains("has n2 fenced"), cluster.story::toString);
  }
}
