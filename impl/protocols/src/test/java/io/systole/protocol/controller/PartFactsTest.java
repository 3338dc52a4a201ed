package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.lineage.Basis;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions that whole controllers give to parts without a majority. */
class PartFactsTest {

  private TestCluster cluster = new TestCluster(4);

  @Test
  void halfOfFourLeadsOnceBothOthersAreFencedAndAfterItsReboot() {
    cluster.arbiter = true;
    cluster.start(1, 2, 3, 4);
    cluster.crash(4);
    cluster.crash(3);
    fenced(3);
    assertEquals("awaits FENCING", decision());
    assertTrue(recordedObstacle().contains("until n3, n4 are fenced"), recordedObstacle());

    fenced(4);
    assertEquals("FENCING", decision());
    assertEquals("", recordedObstacle());

    restart(1, 2);
    assertEquals("FENCING", decision());
  }

  @Test
  void aHalfWhoseMemberWasOutOfReachIsNotInStep() {
    cluster.arbiter = true;
    cluster.start(1, 2, 3, 4);
    cluster.crash(4);
    cluster.crash(3);
    cluster.crash(2);
    cluster.restartController(2, 2);
    fenced(3);
    fenced(4);

    assertEquals("awaits CONSENT", decision());
  }

  @Test
  void aConfirmationCountsAlsoAfterAFencingAndEndsWhenTheNodeIsBack() {
    cluster = new TestCluster(2).start(1, 2);
    restart(1);
    fenced(2);
    assertEquals("awaits CONSENT", decision());

    cluster.happen(1, new ControllerEvent.ConfirmedOff(node(2)));
    assertEquals("TAKEOVER", decision());

    cluster.restartController(2, 3);
    cluster.happen(1, new ControllerEvent.ConfirmedOff(node(2)));
    cluster.crash(2);
    assertEquals("awaits FENCING", decision());
  }

  @Test
  void aConfirmationBeforeTheFirstElectionIsKept() {
    Cib known = new TestCluster(2).start(1, 2).cib;
    cluster = new TestCluster(2);
    cluster.cib = known;
    cluster.start(1).happen(1, new ControllerEvent.ConfirmedOff(node(2)));
    cluster.fire(1, Timer.of(Timer.Kind.DEADTIME));

    assertEquals("TAKEOVER", decision());
    assertTrue(new NodeState(cluster.cib.nodeState(node(2)).orElseThrow()).isExpectedDown());
  }

  @ParameterizedTest
  @CsvSource({
    "2, fencing-enabled, false, UNFENCED, FENCING",
    "2, changes-before-fencing, true, UNFENCED, FENCING",
    "3, fencing-enabled, false, awaits NOTHING, awaits NOTHING",
    "3, no-quorum-policy, ignore, awaits FENCING, TAKEOVER",
    "3, no-quorum-policy, freeze, awaits CONSENT, awaits CONSENT",
    "3, no-quorum-policy, demote, awaits NOTHING, awaits NOTHING"
  })
  void oneNodeIsLeft(int nodes, String option, String value, String before, String after) {
    cluster = new TestCluster(nodes).start(IntStream.rangeClosed(1, nodes).toArray());
    ControllerTest.change(
        cluster,
        "crm_config",
        Element.of("cluster_property_set", "id", "set")
            .plus(Element.of("nvpair", "id", "pair", "name", option, "value", value)));
    IntStream.rangeClosed(2, nodes).forEach(cluster::crash);
    assertEquals(before, decision());

    IntStream.rangeClosed(2, nodes).forEach(this::fenced);
    assertEquals(after, decision());
  }

  @Test
  void loweredVotesLetANodeTakeOverThatHasJustStarted() {
    cluster.start(1, 2, 3, 4);
    restart(1);
    cluster.lastManStanding = true; // for the views only: the controller has its settings already
    cluster.formView();
    assertEquals("awaits FENCING", decision());

    IntStream.of(2, 3, 4).forEach(this::fenced);
    assertEquals("TAKEOVER", decision());
  }

  @Test
  void loweredVotesDoNotLowerTheCopiesOfAMajority() {
    cluster.start(1, 2, 3, 4).lastManStanding = true;
    cluster.crash(4);

    assertEquals(3, cluster.decision.keepers().orElseThrow().needed());
    assertEquals("majority", decision());
  }

  private void fenced(int number) {
    cluster
        .dc()
        .happen(
            new ControllerEvent.FencingHeard(node(number), "off", true, Optional.empty(), false));
    cluster.run();
  }

  /** All nodes lose their power, and these return. */
  private void restart(int... numbers) {
    cluster.nodes.clear();
    cluster.members.clear();
    cluster.reachable.clear();
    cluster.start(numbers);
    for (int number : numbers) {
      if (cluster.at(number).timers.containsKey(Timer.of(Timer.Kind.DEADTIME))) {
        cluster.fire(number, Timer.of(Timer.Kind.DEADTIME));
      }
    }
  }

  private String decision() {
    return cluster
        .decision
        .obstacle()
        .map(obstacle -> "awaits " + obstacle.awaits())
        .orElse(cluster.decision.basis().map(Basis::name).orElse("majority"));
  }

  private String recordedObstacle() {
    return cluster.cib.nodeState(cluster.dc().name).orElseThrow().attribute(NodeState.OBSTACLE, "");
  }
}
