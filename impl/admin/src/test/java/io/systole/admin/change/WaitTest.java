package io.systole.admin.change;

import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.place;
import static io.systole.admin.Requests.role;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.testing.cibs.ShortXml.acls;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.ReportedFailure;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.nodes.NodeActions;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The verdict of {@code --wait}. A repetition gets the same one. */
final class WaitTest {

  private final SimulatedCluster cluster =
      running(
          "<p id='db'/><p id='web'/><clone id='k'><p id='c'/></clone>",
          constraints(
              "<rsc_location rsc='db' node='n2' score='-INFINITY'/><rsc_order first='db' then='web'/>"));

  @Test
  void theRequestedStateCounts() throws Exception {
    judged(place(false, "db", "n2"), false, "db did not move to n2");
    judged(place(false, "web", "n1"), true);
    judged(place(true, "k", "n2"), true);
    judged(role("db", "Stopped"), true);
    judged(role("web", "Started"), false, "web did not start");
    judged(meta("web", "note=1"), false);
    judged(meta("k", "note=1"), true);
    judged(file(cluster.root()), false);
    judged(role("db", "Started"), true);
    judged(NodeActions.set("n2", "standby", true), true);
    judged(NodeActions.set("n1", "standby", true), false);
  }

  @Test
  void anUnmanagedResourceMissesEachGoal() throws Exception {
    judged(BasicResourceActions.setMeta("db", "is-managed", "false"), true);
    judged(place(true, "db", "n1"), false, "db did not stop on n1");
    judged(NodeActions.set("n1", "standby", true), false, "n1 still runs resources");
    judged(role("db", "Stopped"), false, "db did not stop");
  }

  @Test
  void anInstanceThatAFailureKeepsDownCountsUntilItsCleanUp() throws Exception {
    cluster.apply(meta("k", "migration-threshold=1"));
    ClusterState state = cluster.state();
    ReportedFailure.record(
        cluster.cib(),
        state,
        ActivePrimitives.instances(state, "c").getFirst(),
        ActivePrimitives.node(state, "n2"));
    cluster.cib().setTransient("n2", "fail-count-c#asyncmon_0", Optional.of("1"));
    cluster.settle();
    judged(meta("k", "note=1"), false);
    assertEquals(
        1, Outcome.of(cluster.state(), SuccessCriteria.NONE.with(List.of("c"))).failures().size());
    assertEquals(
        List.of(),
        Outcome.of(cluster.state(), SuccessCriteria.NONE.with(List.of("db"))).failures());
    assertEquals(
        2, cluster.apply(ResourceFailureCleanup.of("c", Optional.of("n2"))).result().attributes());
    cluster.settle();
    judged(meta("k", "note=1"), true);
  }

  @Test
  void aClusterWithoutNodesHasNotFormed() throws Exception {
    assertTrue(Outcome.hasFormed(cluster.root()));
    assertTrue(Outcome.hasFormed(Element.of("cib")));
    assertTrue(
        Outcome.hasFormed(ShortXml.cib("", acls()).withoutChildren(part -> part.is("status"))));
    assertFalse(Outcome.hasFormed(cluster.root().withoutChildren(part -> part.is("status"))));
  }

  private void judged(Action<?> action, boolean asWanted, String... missed) throws AdminException {
    for (int round = 0; round < 2; round++) {
      SuccessCriteria expectation = cluster.apply(action).expectation();
      Outcome outcome = Outcome.of(cluster.state(), expectation);
      assertEquals(asWanted, outcome.isAsWanted(), outcome::toString);
      assertEquals(List.of(missed), outcome.missed());
    }
  }
}
