package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.leadership.Votes;
import io.systole.xml.Element;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes that stay take changes, and those that have left wait for them. */
class VoteHandoverTest {

  private TestCluster cluster = cluster(2, false);

  private static TestCluster cluster(int nodes, boolean lastManStanding) {
    TestCluster made = new TestCluster(nodes);
    made.lastManStanding = lastManStanding;
    made.scheduler =
        _ ->
            atOnce(
                made.members.stream()
                    .filter(node ->
                        made.attributes.getOrDefault(node, new TreeMap<>()).containsKey("shutdown"))
                    .map(node -> Integer.parseInt(node.value().substring(1)))
                    .map(number -> event(number, "do_shutdown", number))
                    .toArray(Element[]::new));
    return made;
  }

  private static Element atOnce(Element... actions) {
    Element graph = graph(actions);
    return graph.withChildren(
        graph.children().stream()
            .map(synapse ->
                synapse.withoutChildren(child -> child.is("inputs")).plus(Element.of("inputs")))
            .toList());
  }

  private TestCluster start(int... numbers) {
    cluster.start(numbers);
    for (int number : numbers) {
      if (cluster.at(number).timers.containsKey(Timer.of(Timer.Kind.DEADTIME))) {
        cluster.fire(number, Timer.of(Timer.Kind.DEADTIME));
      }
    }
    return cluster;
  }

  private void askToLeave(int... numbers) {
    for (int number : numbers) {
      cluster.at(number).happen(new ControllerEvent.LeaveRequested(TestCluster.NOW));
    }
    cluster.run();
  }

  private void stop(int... numbers) {
    for (int number : numbers) {
      askToLeave(number);
      assertTrue(cluster.at(number).left.isPresent(), () -> String.join("\n", cluster.story));
      gone(number);
    }
  }

  private void gone(int number) {
    if (cluster.members.size() > 1) {
      cluster.crash(number);
    } else {
      cluster.nodes.clear();
      cluster.members.clear();
      cluster.reachable.clear();
      cluster.attributes.clear();
    }
  }

  private void assertKeepers(int needed, int... numbers) {
    ImmutableSortedSet<NodeName> nodes =
        ImmutableSortedSet.copyOf(Arrays.stream(numbers).mapToObj(TestCluster::node).toList());
    assertEquals(
        new TermDecision(Optional.of(new Keepers(nodes, needed)), Optional.empty()),
        cluster.decision);
  }

  private ReasonForNoTerm obstacle() {
    return cluster.decision.obstacle().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 1"})
  void theOneThatStaysLeadsWhoeverWasTheDc(int leaves, int stays) {
    start(1, 2);
    stop(leaves);
    assertKeepers(1, stays);
  }

  @Test
  void theOneThatStaysLeadsWhileTheEngineOfTheOtherRuns() {
    start(1, 2);
    askToLeave(2);
    cluster.killController(2);
    assertKeepers(1, 1);
  }

  @Test
  void theLastToLeaveStartsAlone() {
    start(1, 2);
    stop(2, 1);
    start(1);
    assertKeepers(1, 1);
  }

  @Test
  void theFirstToLeaveWaitsAndNamesTheOther() {
    start(1, 2);
    stop(2, 1);
    start(2);
    assertTrue(obstacle().reason().contains("n2 has left the cluster before n1"));
    assertTrue(obstacle().remedy().startsWith("start Systole on n1"));
    start(1);
    assertKeepers(2, 1, 2);
  }

  @Test
  void aNodeThatIsBackHasItsVoteAgain() {
    start(1, 2);
    stop(2);
    start(2);
    cluster.crash(2);
    assertEquals(ReasonForNoTerm.Awaits.FENCING, obstacle().awaits());
    assertFalse(obstacle().reason().contains("quorum"));
  }

  @Test
  void twoThatLeaveAtOnceComeBack() {
    start(1, 2);
    askToLeave(1, 2);
    assertTrue(cluster.at(1).left.isPresent() && cluster.at(2).left.isPresent());
    gone(1);
    gone(2);
    start(1, 2);
    stop(1);
    assertKeepers(1, 2);
  }

  @Test
  void aNodeThatCannotStoreLeavesWithoutAHandover() {
    start(1, 2);
    cluster.votesCanBeStored = false;
    stop(2);
    assertTrue(obstacle().reason().contains("n2 has left without handing its vote over"));
  }

  @Test
  void theLastOfThreeLeadsAndTheMajorityThatLeftWaits() {
    cluster = cluster(3, true);
    start(1, 2, 3);
    assertKeepers(2, 1, 2, 3);
    stop(3, 2);
    assertKeepers(1, 1);
    stop(1);
    start(2, 3);
    assertTrue(obstacle().remedy().startsWith("start Systole on n1"));
    start(1);
    cluster.crash(1);
    assertKeepers(2, 2, 3);
  }

  @Test
  void twoOfThreeThatLeaveAtOnceGoOneAfterTheOther() {
    cluster = cluster(3, true);
    start(1, 2, 3);
    askToLeave(2, 3);
    assertEquals(Optional.empty(), cluster.at(3).left);
    gone(2);
    assertTrue(cluster.at(3).left.isPresent());
    gone(3);
    assertKeepers(1, 1);
  }

  @Test
  void withAPlainMajorityAnyTwoOfThreeStartAgain() {
    cluster = cluster(3, false);
    start(1, 2, 3);
    stop(3, 2, 1);
    start(2, 3);
    assertEquals(TermDecision.OF_QUORUM, cluster.decision);
    assertTrue(cluster.votes.isEmpty());
  }

  @Test
  void votesThatCannotBeReadCountAfterAllHaveMet() {
    cluster = cluster(3, true);
    cluster.votes.put(node(2), Optional.empty());
    start(2, 3);
    assertFalse(cluster.decision.leads());
    start(1);
    cluster.crash(1);
    assertKeepers(2, 2, 3);
  }

  @Test
  void aVoteReturnsWhenItsHolderIsRemovedFromTheCluster() {
    cluster.votes.put(
        node(1),
        Optional.of(new Votes(ImmutableSortedMap.of(node(1), new Votes.Entry(1, node(3))))));
    start(1, 2);
    assertEquals(
        new Votes.Entry(2, node(1)),
        cluster.at(2).state().leadership().ledger().known().of(node(1)));
  }
}
