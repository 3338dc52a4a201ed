package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a node is unfenced, and what has to wait for that. */
class UnfencingTest {

  private static CibBuilder cluster(String... resources) {
    return nodes("m", "n").fencing().set("dev", "provides=unfencing").resources(resources);
  }

  private static CibBuilder unfenced() {
    return cluster(primitive("a"))
        .constraints(at("dev", "m"))
        .to(Plans::running)
        .status("m", "#node-unfenced", "1")
        .status("n", "#node-unfenced", "1");
  }

  private static List<String> unfencings(CibBuilder cib) {
    return cib.to(Plans::graph).work().stream()
        .filter(action -> action.startsWith("stonith-"))
        .toList();
  }

  @Test
  void aNodeIsUnfencedOnce() {
    assertEquals(List.of(), unfencings(unfenced()));
  }

  @Test
  void aNodeThatKnewOtherParametersIsUnfencedAgain() {
    CibBuilder cib = unfenced().status("n", "#digests-all", "dev:fence_t:old,");

    assertEquals(List.of("stonith-n-on n"), unfencings(cib));
  }

  @Test
  void aDeviceThatIsReloadedUnfencesAllNodesAgain() {
    CibBuilder cib = unfenced().ran("m", "dev", "start=0~").parameter("dev", "port=2");

    assertEquals(List.of("stonith-m-on m", "stonith-n-on n"), unfencings(cib));
    assertTrue(cib.to(Plans::graph).waits("a_start_0 n", "stonith-n-on n"));
  }

  @Test
  void aConnectionDoesNotWaitForUnfencing() {
    GraphWords plan = cluster(connection("r")).constraints(at("r", "n")).to(Plans::graph);

    assertTrue(plan.work().containsAll(List.of("r_start_0 n", "stonith-n-on n")));
    assertFalse(plan.waits("r_start_0 n", "stonith-n-on n"));
  }

  @Test
  void whatAMigrationLeftBehindStopsBeforeItsNodeIsUnfenced() {
    GraphWords plan =
        cluster(primitive("a"))
            .ran("m", "a", "start=0 migrate_to:m>n=0")
            .ran("n", "a", "migrate_from:m>n=0")
            .to(Plans::graph);

    assertTrue(plan.waits("stonith-m-on m", "a_stop_0 m"));
  }

  @Test
  void whatIsRecoveredFromAPromotionStartsAfterUnfencing() {
    GraphWords plan =
        cluster(primitive("a"))
            .constraints(ban("a", "n"))
            .ran("m", "a", "promote=1")
            .to(Plans::graph);

    assertTrue(plan.waits("a_start_0 m", "stonith-m-on m"));
  }

  @Test
  void aStopIsTiedToTheUnfencingOfItsNodeOnlyIfItsResourceNeedsThat() {
    Actions actions =
        nodes("n")
            .fencing()
            .set("dev", "provides=unfencing")
            .resources(primitive("a"), primitive("b", "requires=quorum"))
            .to(Plans::running)
            .to(Plans::explained)
            .ordered()
            .actions();

    assertEquals(
        List.of("a_stop_0 n"),
        actions.orderings().stream()
            .filter(ordering -> ordering.then().operation().equals("stonith"))
            .filter(ordering -> Ordering.has(ordering.flags(), OrderingRelation.THEN_IMPLIES_FIRST))
            .map(ordering -> String.valueOf(ordering.first().action()))
            .toList());
  }
}
