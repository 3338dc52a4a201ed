package io.systole.admin.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promoted role moves to a fit replica and stays there, or nothing changes. */
final class SwitchoverTest {

  private static final String FOLLOWS =
      "<rsc_colocation rsc='ip' with-rsc='c' with-rsc-role='Promoted' score='INFINITY'/>";

  /** A clone with a dependent address. An empty score is a missing one. */
  private static SimulatedCluster cluster(String first, String second, String constraints)
      throws AdminException {
    SimulatedCluster cluster =
        SimulatedCluster.running(
            "<clone id='c'><meta promotable='true'/><p id='db'/></clone><p id='ip'/>",
            ShortXml.constraints(FOLLOWS + constraints));
    score(cluster, "n1", first);
    cluster.settle();
    score(cluster, "n2", second);
    return cluster.atRest();
  }

  private static void score(SimulatedCluster cluster, String node, String value)
      throws AdminException {
    cluster.cib().setTransient(node, "master-db", Optional.of(value).filter(one -> !one.isEmpty()));
  }

  private static Switchover to(String... node) {
    return new Switchover("c", Stream.of(node).findFirst(), SimulatedCluster.LIMIT);
  }

  @ParameterizedTest
  @CsvSource({"10000, 10000", "1000, 100", "2, 1", "5, 0"})
  void theRoleMovesOnceAndNoConstraintStays(String first, String second) throws Exception {
    SimulatedCluster cluster = cluster(first, second, "");
    Element before = cluster.configured();
    assertTrue(String.join("\n", cluster.preview(to()).lines()).contains("Promote"));
    assertEquals("n2", cluster.apply(to()).result().to());
    cluster.settle();
    assertEquals(
        List.of("demote db n1", "promote db n2", "start ip n2", "stop ip n1"),
        cluster.operations().stream().sorted().toList());
    assertEquals(before, cluster.configured());
    assertTrue(cluster.apply(to("N2")).result().isDone());
  }

  @ParameterizedTest
  @CsvSource({"pacemaker-3.0", "pacemaker-3.6", "pacemaker-3.7", "pacemaker-4.0"})
  void theRoleMovesWithEachSchema(String schema) throws Exception {
    SimulatedCluster running =
        SimulatedCluster.running("<clone id='c'><meta promotable='true'/><p id='db'/></clone>");
    score(running, "n1", "2");
    score(running, "n2", "1");
    SimulatedCluster cluster =
        new SimulatedCluster(running.atRest().root().with("validate-with", schema));
    assertEquals("n2", cluster.apply(to()).result().to());
    assertEquals(List.of("demote db n1", "promote db n2"), cluster.operations());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          "" | "" | no promotion score
          -INFINITY | "" | score is negative
          5 | <rsc_location rsc='c' node='n2' score='-INFINITY'/> | does not run on n2
          5 | <rsc_location rsc='c' node='n2' role='Promoted' score='-INFINITY'/> | score is negative
          5 | <rsc_location id='home' rsc='c' node='n1' role='Promoted' score='50'/> | Check home
          5 | <rsc_location id='cli-prefer-ip' rsc='ip' node='n1' score='INFINITY'/> | Check cli-prefer-ip
          5 | <rsc_location rsc='ip' node='n2' score='-INFINITY'/> | n2
          """)
  void anObstacleIsNamed(String score, String constraint, String reason) throws Exception {
    cluster("10", score, constraint).refuses(to("n2"), reason);
  }

  @Test
  void itNeedsAManagedCloneWithAPromotedInstance() throws Exception {
    cluster("", "", "").refuses(to(), "promoted nowhere");
    SimulatedCluster cluster = cluster("10", "5", "");
    cluster.refuses(
        new Switchover("ip", Optional.empty(), SimulatedCluster.LIMIT), "no promotable clone");
    cluster.refuses(to("n9"), "no node");
    cluster.apply(BasicResourceActions.setMeta("c", "is-managed", "false"));
    cluster.refuses(to(), "not managed");
  }

  @Test
  void aCloneWithOnlyPrimariesHasNothingToSwitch() throws Exception {
    SimulatedCluster cluster =
        SimulatedCluster.running(
            "<clone id='c'><meta promotable='true' promoted-max='2'/><p id='db'/></clone>");
    score(cluster, "n1", "100");
    score(cluster, "n2", "100");
    cluster.atRest().refuses(to(), "no running instance that is not promoted");
    assertTrue(cluster.apply(to("n2")).result().isDone());
  }

  /** The agent of PostgreSQL does that if it finds a replica behind. */
  @Test
  void anAgentCanStillRefuseDuringTheSwitchover() throws Exception {
    SimulatedCluster cluster =
        new SimulatedCluster(cluster("1000", "100", "").root()) {
          private boolean refused;

          @Override
          protected void changing() throws AdminException {
            if (!refused) {
              refused = true;
              score(this, "n2", "-INFINITY");
            }
          }
        };
    Element before = cluster.configured();
    assertEquals(
        "c is not promoted on n2",
        assertThrows(AdminException.class, () -> cluster.apply(to("n2"))).getMessage());
    assertFalse(cluster.operations().contains("promote db n2"));
    assertEquals(List.of("n1"), ActivePrimitives.promoted(cluster.state(), "c"));
    assertEquals(before, cluster.configured());
    cluster.noted("the temporary ban is undone");
  }
}
