package io.systole.simulation;

import static io.systole.simulation.ThreeNodes.SOON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attributes, failures and fencings belong to one boot of their node. */
class BootFactsTest {

  private static final String NO_FENCING = "fencing-enabled=false";
  private static final Duration SPLIT = Duration.ofSeconds(25);

  @Test
  void aNodeBringsItsAttributesAndFailCountsBackFromASplit() throws Exception {
    ThreeNodes cluster =
        new ThreeNodes(Theme.STORM, NO_FENCING, "migration-threshold=1 resource-stickiness=10");
    setLink(cluster);
    cluster.breakDb();
    cluster.await("db moves", SOON, () -> cluster.runsOn(cluster.n1) || cluster.runsOn(cluster.n2));
    Integer starts = cluster.world().startsByResource().get("db");

    cluster.cutOff(cluster.n3);
    cluster.run.runFor(SPLIT);
    cluster.heal();

    assertTrue(hasLink(cluster));
    assertEquals(starts, cluster.world().startsByResource().get("db"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"reboot", "stop"})
  void aNodeThatBeginsAnewInASplitLosesItsAttributes(String how) throws Exception {
    ThreeNodes cluster = new ThreeNodes(Theme.ROUTINE, NO_FENCING, "");
    setLink(cluster);
    cluster.cutOff(cluster.n3);
    cluster.run.runFor(SPLIT);
    if (how.equals("reboot")) {
      cluster.n3.crash();
      cluster.world().crashed(cluster.n3.name());
      cluster.n3.boot();
    } else {
      cluster.n3.stopInOrder();
      cluster.await("n3 stops", SOON, cluster.n3::hasLeft);
      cluster.n3.startManager();
    }
    cluster.heal();

    cluster.await("db returns", SOON, () -> cluster.runsOn(cluster.n3));
    assertFalse(hasLink(cluster));
  }

  @Test
  void aFencedNodeThatBootsCutOffAndStartsAResourceStays() throws Exception {
    ThreeNodes cluster =
        new ThreeNodes(Theme.STORM, "no-quorum-policy=ignore startup-fencing=false", "");
    cluster.run.chaos().crash(cluster.n3);
    cluster.cutOff(cluster.n3);
    cluster.await("the fencing", SOON, () -> cluster.world().fencings() == 1);
    cluster.await("n3 starts db", SOON, () -> cluster.runsOn(cluster.n3));
    String boot = cluster.n3.runId();

    cluster.heal();

    assertTrue(cluster.n3.isUp());
    assertEquals(boot, cluster.n3.runId());
  }

  @Test
  void aNodeThatOutlivesItsFencingEndsWhenItLearnsOfIt() throws Exception {
    ThreeNodes cluster =
        new ThreeNodes(Theme.STORM, "no-quorum-policy=freeze fencing-action=off", "");
    cluster.keepPowerOn(cluster.n3);
    cluster.cutOff(cluster.n3);
    cluster.await("the fencing", SOON, () -> cluster.world().fencings() == 1);
    cluster.run.runFor(SPLIT);
    assertTrue(cluster.n3.isUp());

    cluster.run.cluster().network().heal();

    cluster.await("n3 ends", SPLIT, () -> !cluster.n3.isUp());
  }

  @Test
  void aPausedFencerDoesNotCountTheFencingOfANodeThatIsBack() throws Exception {
    Element question = Element.of("valid-fencings");
    ThreeNodes cluster = new ThreeNodes(Theme.SURVIVORS, "fencing-action=off", "");
    cluster.run.chaos().crash(cluster.n3);
    cluster.await("the fencing", SOON, () -> cluster.world().fencings() == 1);
    cluster.run.runFor(Duration.ofSeconds(5));
    assertEquals(1, cluster.ask(cluster.n2, Role.FENCER, question).children().size());

    // A simulated pause keeps the order of all inputs. A real one lets the question overtake.
    cluster.n2.pause(Role.FENCER);
    CompletableFuture<Element> answer = cluster.send(cluster.n2, Role.FENCER, question);
    cluster.run.power().restore(cluster.n3);
    cluster.run.runFor(Duration.ofSeconds(10));
    cluster.n2.resume(Role.FENCER);

    cluster.await("the answer", SOON, answer::isDone);
    assertEquals(List.of(), answer.join().children());
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "controller", "scheduler"})
  void aFailureKeepsItsAgeWhenTheDcLosesIts(String part) throws Exception {
    ThreeNodes cluster =
        new ThreeNodes(Theme.STORM, "", "failure-timeout=10min migration-threshold=1");
    SimNode dc = cluster.dc();
    assertNotEquals(cluster.n3, dc);
    cluster.setClockAhead(cluster.n3);
    cluster.breakDb();
    cluster.run.runFor(Duration.ofMinutes(8));
    assertFalse(cluster.runsOn(cluster.n3));

    if (part.equals("node")) {
      cluster.run.chaos().crash(dc);
    } else {
      dc.kill(Role.of(part));
    }

    cluster.run.runFor(Duration.ofMinutes(1));
    assertFalse(cluster.runsOn(cluster.n3));
    cluster.await("db returns", SOON, () -> cluster.runsOn(cluster.n3));
  }

  private static void setLink(ThreeNodes cluster) {
    Element update = Element.of("update", "node", "n3", "name", "link", "value", "1");
    var _ = cluster.ask(cluster.n3, Role.ATTRIBUTES, update);
  }

  private static boolean hasLink(ThreeNodes cluster) {
    return cluster.ask(cluster.n1, Role.ATTRIBUTES, Element.of("attributes")).children().stream()
        .anyMatch(one -> one.attribute("name", "").equals("link"));
  }
}
