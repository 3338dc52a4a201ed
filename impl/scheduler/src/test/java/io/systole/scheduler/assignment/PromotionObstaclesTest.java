package io.systole.scheduler.assignment;

import static io.systole.scheduler.assignment.Places.places;
import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which conditions prevent a promotion. */
class PromotionObstaclesTest {

  private static CibBuilder promotable(String... meta) {
    return nodes("n", "m").resources(cloned("k", primitive("a"), "promotable=true")).set("k", meta);
  }

  /** By the instances' numbers. */
  private static String causes(CibBuilder cib) {
    Plan plan = cib.to(Plans::explained);
    return plan.cluster().resources().stream()
        .flatMap(resource -> plan.assignment().promotion(resource).stream())
        .map(promotion -> promotion.cause().name())
        .collect(Collectors.joining(" "));
  }

  @Test
  void aScoreOfZeroIsAClaim() {
    CibBuilder cib = promotable().status("n", "master-a", "10").status("m", "master-a", "0");

    assertEquals("PROMOTED ENOUGH", causes(cib));
    assertEquals("a:0=m! a:1=n", places(cib.constraints(at("k", "m"))));
  }

  private static CibBuilder held() {
    return promotable()
        .ran("n", "a", "start=0 promote=0")
        .status("n", "#hold-a", "true")
        .status("m", "master-a", "1000");
  }

  @Test
  void aHoldKeepsThePromotionUntilThereIsAScore() {
    CibBuilder cib = held().ran("m", "a", "start=0");

    assertEquals("HELD ENOUGH", causes(cib));
    assertEquals("ENOUGH PROMOTED", causes(cib.status("n", "master-a", "5")));
  }

  @Test
  void aHoldYieldsToABanAndToASecondPromotedInstance() {
    String ban = "<rsc_location id='b' rsc='k' node='n' role='Promoted' score='-INFINITY'/>";

    assertEquals("a:0=n a:1=m!", places(held().ran("m", "a", "start=0").constraints(ban)));
    assertEquals("NO_SCORE PROMOTED", causes(held().ran("m", "a", "start=0 promote=0")));
  }

  @Test
  void aNodeTakesOnlyItsShareOfPromotions() {
    CibBuilder cib =
        promotable("globally-unique=true", "clone-node-max=2", "promoted-max=2")
            .constraints(ban("k", "m"))
            .status("n", "master-a:0", "10")
            .status("n", "master-a:1", "5");

    assertEquals("PROMOTED NODE", causes(cib));
  }

  @Test
  void aFrozenClusterKeepsItsPromotionAndAddsNone() {
    CibBuilder cib =
        promotable("promoted-max=2")
            .status("n", "master-a", "10")
            .to(Plans::running)
            .status("m", "master-a", "10")
            .withoutQuorum("freeze");

    assertEquals("PROMOTED FROZEN", causes(cib));
    assertEquals(List.of(), cib.to(Plans::graph).work());
  }

  @ParameterizedTest
  @CsvSource({"ignore, LIMITED LIMITED", "freeze, FROZEN FROZEN"})
  void aFrozenClusterDoesNotRaiseARoleToTheTargetRole(String policy, String causes) {
    CibBuilder cib =
        promotable()
            .to(Plans::running)
            .set("k", "target-role=Unpromoted")
            .status("n", "master-a", "10")
            .status("m", "master-a", "10")
            .withoutQuorum(policy);

    assertEquals(causes, causes(cib));
  }

  @Test
  void anUnmanagedInstanceIsNotPromoted() {
    CibBuilder cib =
        promotable().to(Plans::running).set("k", "is-managed=false").status("n", "master-a", "10");

    assertFalse(causes(cib).contains("PROMOTED"), causes(cib));
  }

  @Test
  void aScoreIsNotForAnInstanceThatIsKnownElsewhereAlone() {
    CibBuilder cib = promotable().status("n", "master-a", "10").ran("m", "a", "stop=0");

    assertEquals("a:0=m a:1=n!", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"host, true", "container, false"})
  void aReplicaHasItsHostsScoreOnlyIfThatIsItsTarget(String target, boolean promoted) {
    CibBuilder cib =
        nodes("n")
            .resources(bundle("b", primitive("a"), "promoted-max=1"))
            .set("b", "container-attribute-target=" + target)
            .status("n", "master-a", "10");

    assertEquals(promoted, cib.to(Plans::graph).work().contains("a:0_promote_0 b-0"));
  }

  @Test
  void aMemberWhoseRoleIsLimitedStaysBehindItsPromotedGroup() {
    CibBuilder cib =
        nodes("n")
            .resources(cloned("k", group("g", primitive("a"), primitive("b")), "promotable=true"))
            .status("n", "master-b", "10")
            .to(Plans::running)
            .set("a", "is-managed=false")
            .set("b", "target-role=Unpromoted");

    assertEquals(List.of("b_demote_0 n"), cib.to(Plans::graph).work());
  }
}
