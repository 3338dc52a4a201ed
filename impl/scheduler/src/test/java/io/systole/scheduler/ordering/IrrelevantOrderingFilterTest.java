package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which orderings are left out. {@code PlannerTest} compares random plans with and without them.
 */
class IrrelevantOrderingFilterTest {

  private static CibBuilder atRest() {
    return nodes("m", "n")
        .resources(
            watched("a"),
            watched("b"),
            group("g", watched("c"), watched("d")),
            cloned("p", watched("e")),
            cloned("q", group("h", watched("f")), "notify=true"))
        .constraints(order("a", "b"), order("g", "p"), order("p", "q"))
        .to(Plans::running);
  }

  /** The outermost resources that still have orderings. */
  private static List<String> ordered(CibBuilder cib) {
    return IrrelevantOrderingFilter.ordersThatMatter(cib.to(Plans::explained).ordered().actions())
        .stream()
        .map(ordering -> ordering.first().resource())
        .filter(Objects::nonNull)
        .map(resource -> resource.top().id())
        .distinct()
        .sorted()
        .toList();
  }

  @Test
  void aClusterAtRestHasNothingToOrder() {
    assertEquals(List.of(), ordered(atRest()));
  }

  @Test
  void aChangeConcernsWhatIsOrderedWithItInEitherDirection() {
    assertEquals(List.of("a", "b"), ordered(atRest().parameter("a", "p=1")));
    assertEquals(List.of("a", "b"), ordered(atRest().parameter("b", "p=1")));
    assertEquals(List.of("g", "p", "q"), ordered(atRest().parameter("f", "p=1")));
  }

  @Test
  void clonesWhoseInstancesArePairedAreNeverCalm() {
    assertEquals(List.of("g", "p", "q"), ordered(atRest().set("q", "interleave=true")));
  }

  @Test
  void onlyACollectiveHasAPointAtWhichItIsRunning() {
    String[] actions = {"first-action=running", "then-action=start"};

    assertEquals(List.of(), ordered(atRest().constraints(order("g", "b", actions))));
    assertEquals(List.of("a", "b"), ordered(atRest().constraints(order("a", "b", actions))));
  }

  @Test
  void aColocationPassesOnThatAStartIsImpossible() {
    CibBuilder cib =
        nodes("n")
            .resources(primitive("a"), primitive("b"), primitive("off", "target-role=Stopped"))
            .constraints(with("b", "a"))
            .to(Plans::running)
            .constraints(order("off", "a"));

    assertEquals(List.of("a_stop_0 n", "b_stop_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void anInstanceWithoutItsPartnerStopsThoughNothingElseHappens() {
    CibBuilder cib =
        nodes("m", "n")
            .resources(
                cloned("p", primitive("a"), "clone-max=1"),
                cloned("q", primitive("b"), "interleave=true"))
            .to(Plans::running)
            .constraints(order("p", "q"));

    assertEquals(List.of("b_stop_0 n"), cib.to(Plans::graph).work());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "g", "p"})
  void whatWaitsForAPromotionThatIsNotToBeHadStops(String first) {
    CibBuilder cib =
        nodes("n")
            .resources(
                primitive("a"),
                group("g", primitive("b")),
                cloned("p", primitive("c"), "promotable=true"),
                primitive("z"))
            .to(Plans::running)
            .constraints(order(first, "z", "first-action=promote", "then-action=start"));

    assertEquals(List.of("z_stop_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void whatWaitsForACloneWithoutInstancesStops() {
    CibBuilder cib =
        nodes("n")
            .resources(cloned("p", primitive("a"), "clone-max=0"), primitive("z"))
            .to(Plans::running)
            .constraints(order("p", "z"));

    assertEquals(List.of("z_stop_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void allLinksAreThereWhenTheyAreAskedFor() {
    OrderedActions brief = atRest().to(Plans::explained).ordered();

    assertEquals(0, brief.effort().links());
    assertTrue(OrderedActions.withAllLinks(brief.actions()).effort().links() > 0);
  }
}
