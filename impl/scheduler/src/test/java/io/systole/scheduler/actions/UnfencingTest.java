package io.systole.scheduler.actions;

import static io.systole.scheduler.Constraints.at;
import static io.systole.scheduler.Constraints.ban;
import static io.systole.scheduler.TinyCib.connection;
import static io.systole.scheduler.TinyCib.nodes;
import static io.systole.scheduler.TinyCib.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.TinyCib;
import io.systole.scheduler.preferences.Relation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a node is unfenced, and what has to wait for that. */
class UnfencingTest {

  private static TinyCib cluster(String... resources) {
    return nodes("m", "n").fencing().set("dev", "provides=unfencing").resources(resources);
  }

  private static TinyCib unfenced() {
    return cluster(primitive("a"))
        .constraints(at("dev", "m"))
        .running()
        .status("m", "#node-unfenced", "1")
        .status("n", "#node-unfenced", "1");
  }

  private static List<String> unfencings(TinyCib cib) {
    return cib.plan().work().stream().filter(action -> action.startsWith("stonith-")).toList();
  }

  @Test
  void aNodeIsUnfencedOnce() {
    assertEquals(List.of(), unfencings(unfenced()));
  }

  @Test
  void aNodeThatKnewOtherParametersIsUnfencedAgain() {
    TinyCib cib = unfenced().status("n", "#digests-all", "dev:fence_t:old,");

    assertEquals(List.of("stonith-n-on n"), unfencings(cib));
  }

  @Test
  void aDeviceThatIsReloadedUnfencesAllNodesAgain() {
    TinyCib cib = unfenced().ran("m", "dev", "start=0~").parameter("dev", "port=2");

    assertEquals(List.of("stonith-m-on m", "stonith-n-on n"), unfencings(cib));
    assertTrue(cib.plan().waits("a_start_0 n", "stonith-n-on n"));
  }

  @Test
  void aConnectionDoesNotWaitForUnfencing() {
    GraphWords plan = cluster(connection("r")).constraints(at("r", "n")).plan();

    assertTrue(plan.work().containsAll(List.of("r_start_0 n", "stonith-n-on n")));
    assertFalse(plan.waits("r_start_0 n", "stonith-n-on n"));
  }

  @Test
  void whatAMigrationLeftBehindStopsBeforeItsNodeIsUnfenced() {
    GraphWords plan =
        cluster(primitive("a"))
            .ran("m", "a", "start=0 migrate_to:m>n=0")
            .ran("n", "a", "migrate_from:m>n=0")
            .plan();

    assertTrue(plan.waits("stonith-m-on m", "a_stop_0 m"));
  }

  @Test
  void whatIsRecoveredFromAPromotionStartsAfterUnfencing() {
    GraphWords plan =
        cluster(primitive("a")).constraints(ban("a", "n")).ran("m", "a", "promote=1").plan();

    assertTrue(plan.waits("a_start_0 m", "stonith-m-on m"));
  }

  @Test
  void aStopIsTiedToTheUnfencingOfItsNodeOnlyIfItsResourceNeedsThat() {
    Actions actions =
        nodes("n")
            .fencing()
            .set("dev", "provides=unfencing")
            .resources(primitive("a"), primitive("b", "requires=quorum"))
            .running()
            .explained()
            .ordered()
            .actions();

    assertEquals(
        List.of("a_stop_0 n"),
        actions.orders().stream()
            .filter(order -> order.then().task().equals("stonith"))
            .filter(order -> Order.has(order.flags(), Relation.THEN_IMPLIES_FIRST))
            .map(order -> String.valueOf(order.first().action()))
            .toList());
  }
}
