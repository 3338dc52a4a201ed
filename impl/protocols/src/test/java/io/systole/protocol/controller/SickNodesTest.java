package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.WebService.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.NodeState;
import io.systole.kernel.Epoch;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** One node stays sick, and the others go on. web runs on n2, and n1 is the DC. */
class SickNodesTest {

  private static final Timer EXECUTOR_LIMIT = new Timer(Timer.Kind.DAEMON_LIMIT, "EXECUTOR");
  private static final Timer RETURN_OF_N2 = new Timer(Timer.Kind.RETURN_LIMIT, "n2");

  private TestCluster cluster = WebService.running();

  @Test
  void aControllerThatComesAndGoesDoesNotPutItsFencingOff() {
    cluster.withoutExecutor.add(node(2));
    cluster.killController(2);
    cluster.restartController(2, 2);
    cluster.fire(1, RETURN_OF_N2);
    cluster.killController(2);
    assertStory("n1 has n2 fenced: off");
    assertStory("n3 executes web_start_0");
  }

  @Test
  void aConfirmedJoinEndsTheTimeOnAllNodes() {
    cluster.killController(2);
    assertTrue(cluster.at(3).timers.containsKey(RETURN_OF_N2));
    cluster.restartController(2, 2);
    cluster.nodes.values().forEach(each -> assertFalse(each.timers.containsKey(RETURN_OF_N2)));
  }

  @Test
  void aNewDcKeepsTheTimeThatHasPassed() {
    cluster.killController(2);
    cluster.fire(3, RETURN_OF_N2);
    cluster.killController(1);
    cluster.fire(3, Timer.of(Timer.Kind.RETURN_HOLD));
    assertStory("n3 has n2 fenced: off");
  }

  @Test
  void aNodeWithoutExecutorStandsAsideAndIsFenced() {
    cluster.happen(2, new ControllerEvent.Disconnected(LocalDaemon.EXECUTOR));
    cluster.fire(2, EXECUTOR_LIMIT);
    assertFalse(cluster.at(2).state().join().view().orElseThrow().quorate());

    cluster.fire(1, Timer.of(Timer.Kind.RETURN_HOLD));
    cluster.fire(1, RETURN_OF_N2);
    assertStory("n3 executes web_start_0");
    assertEquals("its executor does not answer", fault(2));
  }

  @Test
  void aDcWhoseExecutorIsSilentGivesWayAndComesBack() {
    cluster.withoutExecutor.add(node(1));
    cluster.desynchronise();
    cluster.fire(1, EXECUTOR_LIMIT);
    assertEquals(node(2), cluster.dc().name);
    cluster.fire(2, Timer.of(Timer.Kind.RETURN_HOLD));
    assertEquals("its executor does not answer", fault(1));

    cluster.withoutExecutor.clear();
    cluster.happen(1, new ControllerEvent.Connected(LocalDaemon.EXECUTOR));
    assertEquals(3, cluster.dc().state().dc().orElseThrow().members().size());
    assertEquals("", fault(1));
    assertFalse(cluster.story.toString().contains("fenced"));
  }

  @Test
  void aDcWithoutItsCibManagerGivesWayAndIsGivenUp() {
    cluster.happen(1, new ControllerEvent.Disconnected(LocalDaemon.CIB));
    cluster.fire(1, new Timer(Timer.Kind.DAEMON_LIMIT, "CIB"));
    assertEquals(node(2), cluster.dc().name);
    cluster.fire(2, Timer.of(Timer.Kind.RETURN_HOLD));
    cluster.fire(2, new Timer(Timer.Kind.RETURN_LIMIT, "n1"));
    assertEquals("offline", state(cluster.cib.root(), 1, "crmd"));
    assertEquals("its CIB manager does not answer", fault(1));
  }

  @Test
  void theTimeForADaemonFollowsTheStartTimeout() {
    cluster.happen(2, new ControllerEvent.Disconnected(LocalDaemon.EXECUTOR));
    assertEquals(Duration.ofSeconds(10), cluster.at(2).timers.get(EXECUTOR_LIMIT));
    assertEquals(Duration.ofSeconds(10), TimerDurations.forDaemon(Duration.ofSeconds(60)));
    assertEquals(Duration.ofSeconds(50), TimerDurations.forDaemon(Duration.ofMinutes(5)));
  }

  @Test
  void aMemberThatDoesNotConfirmIsLeftBehindSoonAndMayJoinLater() {
    cluster.happen(3, new ControllerEvent.LeaveRequested(4711));
    cluster.withoutExecutor.add(node(3));
    cluster.desynchronise();
    Timer finalization = Timer.of(Timer.Kind.FINALIZATION);
    assertEquals(Duration.ofSeconds(60), cluster.at(1).timers.get(finalization));
    cluster.fire(1, finalization);
    assertEquals("nack", state(cluster.cib.root(), 3, "join"));
    assertEquals("its controller did not complete the join", fault(3));
    assertFalse(cluster.cib.root().toString().contains("shutdown"), "it would not be fenced");

    cluster.withoutExecutor.clear();
    cluster.happen(3, new ControllerEvent.Connected(LocalDaemon.EXECUTOR));
    assertEquals("member", state(cluster.cib.root(), 3, "join"));
  }

  @Test
  void aNodeThatStandsAsideDoesNotClaimToHaveLeftInOrder() {
    cluster = new TestCluster(3).start(1, 2);
    cluster.fire(2, EXECUTOR_LIMIT);
    cluster.happen(2, new ControllerEvent.LeaveRequested(4711));
    assertEquals(Optional.empty(), cluster.at(2).left);
  }

  @Test
  void aMemberThatNeverVotesIsFencedByOneVoter() {
    ControllerTest.change(
        cluster,
        "resources",
        Element.of("primitive", "id", "power", "class", "stonith", "type", "fence_x"));
    cluster.paused.add(node(1));
    cluster.formView();
    for (int voter = 2; voter <= 3; voter++) {
      cluster.fire(voter, Timer.of(Timer.Kind.SILENCE));
      cluster.fire(voter, Timer.of(Timer.Kind.LAST_CALL));
    }
    assertEquals(
        List.of("n2 has n1 fenced: reboot"),
        cluster.story.stream().filter(line -> line.contains("fenced")).toList());
  }

  @Test
  void aMinorityOfVotersFencesNobody() {
    ControllerTest.change(
        cluster,
        "resources",
        Element.of("primitive", "id", "power", "class", "stonith", "type", "fence_x"));
    cluster.paused.addAll(List.of(node(2), node(3)));
    cluster.formView();
    cluster.fire(1, Timer.of(Timer.Kind.SILENCE));
    cluster.fire(1, Timer.of(Timer.Kind.LAST_CALL));
    assertFalse(cluster.story.toString().contains("n1 has n"));
    assertTrue(cluster.story.getLast().contains("most members are silent"));
  }

  @Test
  void replicasThatNeverAnswerLeadToAnElection() {
    cluster.replicasAnswer = false;
    cluster.desynchronise();
    cluster.replicasAnswer = true;
    cluster.fire(1, Timer.of(Timer.Kind.SYNCHRONISATION));
    assertEquals(new Epoch(3, node(1)), cluster.dc().state().seen());
  }

  @Test
  void aDiskThatFailsAfterItsPromiseEndsTheRound() {
    cluster.replicasAnswer = false;
    cluster.crash(3);
    cluster.replicasAnswer = true;
    cluster.happen(2, new ControllerEvent.DiskChanged(Optional.of("full")));
    cluster.fire(1, Timer.of(Timer.Kind.JOIN_RETRY));
    assertTrue(cluster.decision.obstacle().orElseThrow().reason().contains("the disk of n2"));
    assertEquals(node(1), cluster.dc().name);

    cluster.happen(2, new ControllerEvent.DiskChanged(Optional.empty()));
    assertTrue(cluster.decision.leads());
  }

  @Test
  void twoNodesAreNotInStepAfterARoundWithoutATerm() {
    cluster = new TestCluster(2);
    cluster.attributes.put(node(2), new TreeMap<>(Map.of(NodeState.DISK_FAULT, "full")));
    cluster.replicasAnswer = false;
    cluster.start(1, 2);
    cluster.replicasAnswer = true;
    cluster.formView();
    assertFalse(cluster.decision.leads());
    assertTrue(cluster.at(2).state().leadership().part().companions().isEmpty());
  }

  @Test
  void oneOfTwoNodesFencesAPeerWhoseDaemonsStayAway() {
    cluster = new TestCluster(2);
    cluster.scheduler =
        cib ->
            state(cib, 2, "crmd").equals("offline") && state(cib, 2, "expected").equals("member")
                ? TestGraphs.graph(
                    TestGraphs.event(1, "stonith", 2, "CRM_meta_stonith_action", "off"))
                : TestGraphs.graph();
    cluster.start(1, 2);
    cluster.replicasAnswer = false;
    cluster.killController(2);
    cluster.happen(
        1, new ControllerEvent.CibSynchroniseFailed(cluster.at(1).state().seen(), "too few"));
    cluster.fire(1, RETURN_OF_N2);
    cluster.replicasAnswer = true;
    cluster.story.clear();
    cluster.fire(1, Timer.of(Timer.Kind.JOIN_RETRY));
    assertEquals(
        List.of(
            "n1 has the CIB of n1 made its part's",
            "n1 has n2 fenced: off",
            "n1 has the CIB of n1 made everybody's"),
        cluster.story.stream().filter(line -> line.startsWith("n1 has ")).toList());
  }

  private String fault(int number) {
    return state(cluster.cib.root(), number, NodeState.FAULT);
  }

  private void assertStory(String line) {
    assertTrue(cluster.story.contains(line), cluster.story::toString);
  }
}
