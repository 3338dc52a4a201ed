package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.EditResult;
import io.systole.xml.Element;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller begins a term of the CIB only if nobody else can have begun one since. */
class LeadershipRulesTest {

  private static boolean isToFence(Element cib, int number) {
    return cib.descendants()
        .filter(e -> e.is("node_state") && e.attribute("uname", "").equals("n" + number))
        .anyMatch(e ->
            e.attribute("crmd", "").equals("offline")
                && e.attribute("expected", "").equals("member"));
  }

  /** Returns a graph that fences the node whose state requires it. */
  private static Element fencing(Element cib) {
    for (int number = 1; number <= 2; number++) {
      if (isToFence(cib, number)) {
        return graph(event(1, "stonith", number, "CRM_meta_stonith_action", "reboot"));
      }
    }
    return graph();
  }

  private static TestCluster two() {
    TestCluster cluster = new TestCluster(2);
    cluster.scheduler = LeadershipRulesTest::fencing;
    return cluster;
  }

  @Test
  void ofTwoNodesOneLeadsOnceItHasTheOtherFenced() {
    TestCluster cluster = two().start(1, 2);
    cluster.story.clear();
    cluster.crash(2);
    assertEquals(
        """
        n2 crashes
        n1 says vote 2@n1#1 seen 1@n1
        n1 opens epoch 2@n1
        n1 says offer 2@n1 to [n1]
        n1 says request 2@n1
        n1 has the CIB of n1 made its part's
        n1 says ack 2@n1 to [n1]
        n1 says confirm 2@n1
        n1 asks the scheduler
        n1 has n2 fenced: reboot
        n2's attributes are purged
        n1 opens epoch 3@n1
        n1 says offer 3@n1 to [n1]
        n1 says request 3@n1
        n1 has the CIB of n1 made everybody's
        n1 says ack 3@n1 to [n1]
        n1 says confirm 3@n1
        n2's attributes are purged
        n1 asks the scheduler
        """
            .strip(),
        String.join("\n", cluster.story));
  }

  @Test
  void ofTwoNodesOneDoesNotLeadWhileTheOtherIsNotFenced() {
    TestCluster cluster = two().start(1, 2);
    cluster.fencingSucceeds = false;
    cluster.story.clear();
    cluster.crash(2);
    assertEquals(0, led(cluster));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHeldCorrectionOfTheDevicesIsTriedAtOnce(boolean hadDevice) {
    TestCluster cluster = two();
    cluster.cib = hadDevice ? withDevice(cluster.cib, "wrong") : cluster.cib;
    cluster.start(1, 2).fencingSucceeds = false;
    cluster.crash(2);
    cluster.fencingSucceeds = true;
    cluster.story.clear();
    cluster.happen(
        1, new ControllerEvent.ChangesHeld(Optional.of(withDevice(cluster.cib, "right"))));
    assertTrue(cluster.at(1).devices.indexOf("device", "right") >= 0);
    assertEquals(1, cluster.story.stream().filter("n1 has n2 fenced: reboot"::equals).count());
    assertEquals(1, led(cluster));
    cluster.happen(1, new ControllerEvent.ChangesHeld(Optional.empty()));
    assertTrue(cluster.at(1).devices.indexOf("device", "right") < 0);
  }

  private static Cib withDevice(Cib cib, String id) {
    Element device = Element.of("primitive", "id", id, "class", "stonith", "type", "fence_x");
    EditResult result = CibChange.of(new CibEdit.Create("resources", device)).applyTo(cib);
    return ((EditResult.Applied) result).cib();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSurvivorLeadsBesideTheEngineOfTheFencedNodeIfItWasInStep(boolean inStep) {
    TestCluster cluster = two();
    if (inStep) {
      cluster.start(1, 2).crash(2);
    } else {
      cluster.cib = two().start(1, 2).cib;
      cluster.start(1).fire(1, Timer.of(Timer.Kind.DEADTIME));
    }
    assertTrue(cluster.at(1).state().nodes().tracker().isFenced(node(2)));
    cluster.reachable.add(node(2));
    cluster.formView();
    assertEquals(inStep, cluster.mandate.leads(), cluster.mandate::toString);
    assertEquals(inStep, cluster.mandate.keepers().filter(each -> each.needed() == 1).isPresent());
  }

  @Test
  void ofTwoNodesOneThatWasNotInStepDoesNotLead() {
    TestCluster loser = two();
    loser.cib = two().start(1, 2).cib;
    loser.start(2);
    loser.fire(2, Timer.of(Timer.Kind.DEADTIME));
    assertTrue(loser.at(2).state().nodes().tracker().isFenced(node(1)));
    assertEquals(0, led(loser), () -> String.join("\n", loser.story));
  }

  @Test
  void aControllerThatIsRestartedLeadsOnWhereItsNodeHasLed() {
    TestCluster cluster = two().start(1, 2);
    cluster.crash(2);
    cluster.story.clear();
    cluster.restartInPlace(1, 2);
    cluster.fire(1, Timer.of(Timer.Kind.DEADTIME));
    assertEquals(1, led(cluster), () -> String.join("\n", cluster.story));
  }

  @Test
  void ofFourNodesTwoDoNotLeadBeforeTheOthersAreFenced() {
    TestCluster cluster = new TestCluster(4);
    cluster.arbiter = true;
    cluster.start(1, 2, 3, 4);
    cluster.crash(4);
    cluster.story.clear();
    cluster.crash(3);
    assertEquals(0, led(cluster), () -> String.join("\n", cluster.story));
    assertEquals("1", cluster.cib.root().attribute("have-quorum", ""));
  }

  @Test
  void ofThreeNodesOneNeverLeads() {
    TestCluster cluster = new TestCluster(3);
    cluster.start(1, 2, 3);
    cluster.crash(3);
    cluster.story.clear();
    cluster.crash(2);
    assertEquals(0, led(cluster), () -> String.join("\n", cluster.story));
    assertTrue(
        cluster.story.contains("n1 has the CIB of n1 made its part's"), cluster.story::toString);
  }

  private static long led(TestCluster cluster) {
    return cluster.story.stream().filter(line -> line.endsWith("made everybody's")).count();
  }
}
