package io.systole.scheduler.assignment;

import static io.systole.scheduler.assignment.Places.places;
import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.needing;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node needs room for a resource and for all that must go with it. */
class UtilizationTest {
  private static final String A = needing(primitive("a"), "cpu=1");
  private static final String B = needing(primitive("b"), "cpu=1");
  private static final String C = needing(primitive("c"), "cpu=1");

  /** The first node is taken if it is enough. */
  private static CibBuilder roomForTwoOrThree(String... resources) {
    return nodes("less", "more")
        .option("placement-strategy", "minimal")
        .capacity("less", "cpu=2")
        .capacity("more", "cpu=3")
        .resources(resources);
  }

  @ParameterizedTest
  @CsvSource({"INFINITY, a=more b=more c=more", "10, a=less b=less c=more"})
  void onlyMandatoryCompanionsCount(String score, String places) {
    CibBuilder cib = roomForTwoOrThree(A, B, C).constraints(with("b", "a"), with("c", "b", score));

    assertEquals(places, places(cib));
  }

  @Test
  void aFurtherPrimaryOfADependentCounts() {
    CibBuilder cib =
        roomForTwoOrThree(A, B, C).constraints(with("c", "a"), with("c", "b"), ban("b", "less"));

    assertEquals("a=more b=more c=more", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"true, a=more b=more c=more", "false, a=less b=less c=more"})
  void ofAGroupThatMaySpreadOnlyTheFirstMemberCounts(String collocated, String places) {
    CibBuilder cib =
        roomForTwoOrThree(A, group("g", B, C))
            .set("g", "collocated=" + collocated)
            .constraints(with("g", "a"));

    assertEquals(places, places(cib));
  }

  @Test
  void ofAClonedGroupAllMembersCount() {
    CibBuilder cib =
        roomForTwoOrThree(A, cloned("k", group("g", B, C), "clone-max=1"))
            .set("g", "collocated=false")
            .constraints(with("k", "a"));

    assertEquals("a=more b:0=more c:0=less", places(cib));
  }

  @Test
  void aCompanionInOneRoleOnlyDoesNotCount() {
    String big = needing(primitive("b"), "cpu=2");
    CibBuilder cib =
        roomForTwoOrThree(A, cloned("k", big, "promotable=true", "clone-max=1"))
            .constraints(at("a", "less"), with("k", "a", "INFINITY", "rsc-role=Promoted"))
            .set("a", "priority=1");

    assertEquals("a=less b:0=more", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"small, first", "first, first", "second, second"})
  void aGroupThatFitsNowhereMovesOnlyForMoreRoom(String present, String next) {
    CibBuilder cib =
        nodes("small", "first", "second", "last")
            .option("placement-strategy", "minimal")
            .capacity("small", "cpu=1")
            .capacity("first", "cpu=2")
            .capacity("second", "cpu=2")
            .capacity("last", "cpu=1")
            .resources(group("g", A, needing(primitive("b"), "cpu=9")))
            .ran(present, "a", "start=0");

    assertEquals("a=" + next + " b=-", places(cib));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n", "m"})
  void aNodeThatStatesNoRoomHasLeast(String stating) {
    CibBuilder cib =
        nodes("n", "m")
            .option("placement-strategy", "balanced")
            .capacity(stating, "cpu=1")
            .resources(primitive("a"));

    assertEquals("a=" + stating, places(cib));
  }

  @Test
  void whatIsTakenAndLeftIsKept() {
    Plan plan = roomForTwoOrThree(A).to(Plans::explained);
    Resource a = plan.cluster().resources().getFirst();

    assertEquals(Map.of("cpu", 1), plan.assignment().needs(a));
    assertEquals(
        List.of(Map.of("cpu", 1), Map.of("cpu", 3)),
        plan.cluster().nodes().stream().map(plan.assignment()::left).toList());
  }

  @Test
  void priorityComesBeforeScoresWhenRoomIsShort() {
    CibBuilder cib =
        nodes("n")
            .option("placement-strategy", "utilization")
            .capacity("n", "cpu=1")
            .resources(A, B)
            .set("b", "priority=1")
            .constraints(at("a", "n"));

    assertEquals("a=- b=n", places(cib));
  }
}
