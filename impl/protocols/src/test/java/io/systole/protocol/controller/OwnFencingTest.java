package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.Epoch;
import io.systole.kernel.Refusal;
import io.systole.protocol.nodes.ParticipationRefusal;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that was fenced but still runs, and one that should be fenced but cannot be. */
class OwnFencingTest {

  private static final String FENCED = "the cluster has fenced this node (reboot)";

  private static ControllerEvent heard(String action, boolean succeeded, long epoch) {
    return new ControllerEvent.FencingHeard(
        node(2), action, succeeded, Optional.of(new Epoch(epoch, node(1))));
  }

  @ParameterizedTest
  @CsvSource({"stop, 'n2 stops at once: '", "panic, 'n2 panics: '"})
  void aNodeThatWasFencedAndRunsStopsAtOnce(String reaction, String expected) {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    ControllerTest.change(cluster, "crm_config", option("fencing-reaction", reaction));
    cluster.happen(2, heard("reboot", true, 1));
    assertTrue(cluster.story.contains(expected + FENCED), cluster.story::toString);
    assertEquals(Optional.of(ControllerRefusal.LEFT), refusal(cluster, heard("reboot", true, 1)));
  }

  @Test
  void aFencingThatFailedOrOnlyTurnedTheNodeOnMeansNothing() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    Optional<Refusal> nothing = Optional.of(ControllerRefusal.NOTHING_TO_DO);
    assertEquals(nothing, refusal(cluster, heard("reboot", false, 1)));
    assertEquals(nothing, refusal(cluster, heard("on", true, 1)));
  }

  /** The device reports its success when the node that it has restarted is back already. */
  @Test
  void aNodeThatIsBackDoesNotStopForTheFencingThatRestartedIt() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.crash(2);
    cluster.restartController(2, 2);
    assertEquals(
        Optional.of(ParticipationRefusal.STALE_FENCING),
        refusal(cluster, heard("reboot", true, 1)));
  }

  /** Its own epoch has the number of the one in which the others have fenced it. */
  @ParameterizedTest
  @CsvSource({"monitor, ocf, false", "start, stonith, false", "start, ocf, true"})
  void aNodeThatBootsCutOffStopsOnlyIfItHasStartedSomething(
      String operation, String standard, boolean stops) {
    Element order =
        TestGraphs.operation(1, "db", operation, 2)
            .withoutChildren(part -> part.is("primitive"))
            .plus(Element.of("primitive", "id", "db", "class", standard));
    Iterator<Element> plans = List.of(graph(order)).iterator();
    TestCluster cluster = new TestCluster(3);
    cluster.scheduler = _ -> plans.hasNext() ? plans.next() : graph();
    cluster.start(2).fire(2, Timer.of(Timer.Kind.DEADTIME));
    assertFalse(plans.hasNext());
    cluster.happen(2, heard("reboot", true, 1));
    assertEquals(
        stops, cluster.story.contains("n2 stops at once: " + FENCED), cluster.story::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMinorityThatBootsCutOffStaysWheneverItLearnsOfThatFencing(boolean merged) {
    TestCluster cluster = new TestCluster(5).start(2, 3);
    cluster.fire(2, Timer.of(Timer.Kind.DEADTIME));
    long number = cluster.at(2).state().join().offer().orElseThrow().number();
    if (merged) {
      cluster.start(1, 4, 5);
    }
    assertEquals(
        Optional.of(ParticipationRefusal.STALE_FENCING),
        refusal(cluster, heard("reboot", true, number)));
  }

  @Test
  void aNodeThatHeldAResourceWithoutQuorumStopsAlsoAfterTheMerge() {
    TestCluster cluster = new TestCluster(3).start(2);
    cluster.fire(2, Timer.of(Timer.Kind.DEADTIME));
    cluster.happen(2, history("start", "0"));
    cluster.start(1, 3).happen(2, heard("reboot", true, 1));
    assertTrue(cluster.story.contains("n2 stops at once: " + FENCED), cluster.story::toString);
  }

  @Test
  void anIdleNodeWithoutQuorumStopsIfItsOwnPartHasFencedIt() {
    TestCluster cluster = new TestCluster(3).start(2);
    cluster.fire(2, Timer.of(Timer.Kind.DEADTIME));
    Optional<Epoch> own = cluster.at(2).state().join().offer();
    cluster.happen(2, new ControllerEvent.FencingHeard(node(2), "reboot", true, own));
    assertTrue(cluster.story.contains("n2 stops at once: " + FENCED), cluster.story::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "start, 0, true",
    "stop, 0, false",
    "monitor, 7, false",
    "monitor, 2, false",
    "monitor, 0, true"
  })
  void aNewControllerCountsWhatAnEarlierOneHasStarted(
      String operation, String result, boolean stops) {
    TestCluster cluster = new TestCluster(3).start(2);
    cluster.happen(2, history(operation, result));
    cluster.happen(2, heard("reboot", true, 1));
    assertEquals(stops, cluster.story.contains("n2 stops at once: " + FENCED));
  }

  @Test
  void theSchedulerIsToldOfQuorumThatWasLostAndNotOfOneThatWasNeverReached() {
    List<String> told = new ArrayList<>();
    TestCluster cluster = new TestCluster(3);
    cluster.scheduler =
        cib -> {
          told.add(cib.attribute("have-quorum", "") + cib.attribute("no-quorum-panic", "-"));
          return graph();
        };
    cluster.start(1);
    cluster.fire(1, Timer.of(Timer.Kind.DEADTIME));
    assertEquals("0-", told.getLast());
    cluster.restartController(2, 1);
    assertEquals("1-", told.getLast());
    cluster.crash(2);
    assertEquals("01", told.getLast());
  }

  @Test
  void aNodeWithoutQuorumThatCanNotBeFencedStopsByItself() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.fencingSucceeds = false;
    cluster.scheduler =
        cib ->
            cib.attribute("no-quorum-panic", "0").equals("1")
                ? graph(event(1, "stonith", 1, "CRM_meta_stonith_action", "reboot"))
                : graph();
    cluster.crash(2);
    assertFalse(cluster.story.toString().contains("n1 stops"), cluster.story::toString);
    cluster.crash(3);
    assertTrue(
        cluster.story.contains(
            "n1 stops at once: quorum is lost, and no fence device could fence this node"),
        cluster.story::toString);
  }

  private static ControllerEvent history(String operation, String result) {
    Element entry =
        Element.of("lrm_rsc_op", "id", "db_last_0", "operation", operation, "rc-code", result);
    Element resource = Element.of("lrm_resource", "id", "db", "class", "ocf").plus(entry);
    return new ControllerEvent.HistoryTold(Element.of("lrm_resources").plus(resource));
  }

  private static Optional<Refusal> refusal(TestCluster cluster, ControllerEvent event) {
    return cluster.at(2).happen(event);
  }

  private static Element option(String name, String value) {
    return Element.of("cluster_property_set", "id", "cib-bootstrap-options")
        .plus(Element.of("nvpair", "id", "option-" + name, "name", name, "value", value));
  }
}
