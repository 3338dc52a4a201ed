package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The machine of a guest in which an unmanaged resource runs. */
class HeldGuestsTest {
  private final CibBuilder cib =
      CibBuilder.nodes("n1", "n2")
          .fencing()
          .resources(primitive("fs"), primitive("vm", "remote-node=g"), primitive("app"))
          .constraints(
              order("fs", "vm"),
              at("app", "g"),
              at("vm", "n1", "10"),
              at("fs", "n2"),
              at("dev", "n1"))
          .to(Plans::running)
          .to(Plans::running)
          .set("app", "is-managed=false");

  @Test
  void isNotStopped() {
    cib.set("vm", "target-role=Stopped");
    assertEquals(List.of(), calls());
  }

  @Test
  void isNotMovedByAStop() {
    cib.constraints(ban("vm", "n1"));
    assertEquals(List.of(), calls());
  }

  @Test
  void keepsTheResourcesThatItNeeds() {
    cib.set("fs", "target-role=Stopped");
    assertEquals(List.of(), calls());
  }

  @Test
  void migrates() {
    cib.set("vm", "allow-migrate=true").constraints(ban("vm", "n1"));
    assertTrue(calls().contains("vm migrate_from n2"));
  }

  @Test
  void isStoppedWhenAResourceThatItNeedsLosesItsTicket() {
    cib.constraints("<rsc_ticket id='t' rsc='fs' ticket='site' loss-policy='stop'/>");
    assertEquals(List.of("g stop n1", "vm stop n1", "fs stop n2"), calls());
  }

  @Test
  void letsOtherResourcesStartInTheGuest() {
    cib.set("vm", "target-role=Stopped").resources(primitive("web")).constraints(at("web", "g"));
    assertEquals(List.of("web start g"), calls());
  }

  @Test
  void isRestartedWhenItsConnectionFails() {
    cib.ran("n1", "g", "monitor/30000=1!");
    PlayedCluster cluster = new PlayedCluster(cib.build());
    cluster.runThrough("g stop n1");
    cluster.runThrough("vm stop n1");
    assertEquals("vm stop n1", cluster.log().getLast().order().name());
  }

  @Test
  void isRecovered() {
    cib.ran("n1", "vm", "monitor/10000=7!");
    assertTrue(calls().contains("vm stop n1"));
  }

  private List<String> calls() {
    PlayedCluster cluster = new PlayedCluster(cib.build());
    while (!cluster.steps().isEmpty()) {
      cluster.steps().getFirst().run();
    }
    assertFalse(cluster.isStuck());
    return cluster.log().stream().map(one -> one.order().name()).distinct().toList();
  }
}
