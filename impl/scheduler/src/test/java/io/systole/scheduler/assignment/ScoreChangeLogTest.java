package io.systole.scheduler.assignment;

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
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each change that the assignment makes to a score is kept with its reason. */
class ScoreChangeLogTest {

  private static List<String> changes(CibBuilder cib, String resource) {
    return cib.to(Plans::explained).assignment().contributions().stream()
        .filter(change -> change.resource().id().equals(resource))
        .map(change -> change.node().name() + " " + change.score() + ": " + change.reason())
        .toList();
  }

  private static CibBuilder pair(String score) {
    return nodes("n", "m")
        .resources(primitive("a"), primitive("b"))
        .constraints(at("a", "n", "100"), at("b", "n", "30"), with("b", "a", score));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10|n 10: together with a, which is on n",
        "-10|n -10: away from a, which is on n",
        "INFINITY|m -1000000: together with a, which is on n",
        "-INFINITY|n -1000000: away from a, which is on n"
      })
  void aDependentIsToldWhereItsPrimaryIs(String score, String change) {
    assertEquals(List.of(change), changes(pair(score), "b"));
  }

  @Test
  void aPrimaryIsToldWhoseWishesItHears() {
    assertEquals(
        List.of("n 15: preference of b, which depends on it"), changes(pair("500000"), "a"));
  }

  @Test
  void whatShallBeStoppedIsBannedForThat() {
    CibBuilder cib = nodes("n").resources(primitive("a", "target-role=Stopped"));

    assertEquals(List.of("n -1000000: it has to stay stopped"), changes(cib, "a"));
  }

  @Test
  void whatIsTooBigIsBannedForThat() {
    CibBuilder cib =
        nodes("n")
            .option("placement-strategy", "utilization")
            .resources(needing(primitive("a"), "cpu=1"));

    assertEquals(
        List.of("n -1000000: its utilization exceeds the free capacity there"), changes(cib, "a"));
  }

  /** The second instance tries to stay on m, is drawn to o, and is assigned anew. */
  @Test
  void anAttemptThatIsTakenBackLeavesNoTrace() {
    CibBuilder cib =
        nodes("n", "m", "o")
            .resources(cloned("k", primitive("a"), "clone-max=2", "resource-stickiness=0"))
            .to(Plans::running)
            .constraints(at("k", "n", "20"), at("k", "o", "10"));
    String full = " -1000000: the node takes no further instance of the clone";

    assertEquals(List.of("n" + full), changes(cib, "a:1"));
  }

  @Test
  void onlyAnExplainedAssignmentKeepsChanges() {
    Plan plan = Plan.of(pair("10").to(Plans::explained).cluster());

    assertEquals(List.of(), plan.assignment().contributions());
  }

  @Test
  void aBanIsToldInFullWhateverTheScoreWas() {
    CibBuilder cib =
        nodes("n")
            .resources(primitive("a", "target-role=Stopped"))
            .constraints(at("a", "n", "-10"));

    assertEquals(List.of("n -1000000: it has to stay stopped"), changes(cib, "a"));
  }

  @Test
  void whatCameBeforeAnAttemptIsKept() {
    CibBuilder cib =
        pair("10")
            .set("a", "priority=2")
            .set("b", "priority=1")
            .resources(cloned("k", primitive("c")))
            .to(Plans::running)
            .constraints(ban("k", "m"), at("k", "n", "5"))
            .set("c", "target-role=Stopped");

    assertEquals(List.of("n 10: together with a, which is on n"), changes(cib, "b"));
  }

  @Test
  void aMemberDoesNotHearItselfThroughItsGroup() {
    CibBuilder cib =
        nodes("n")
            .resources(group("g", primitive("a")))
            .constraints(at("a", "n", "100"), with("g", "a"));

    assertEquals(List.of("n 100: preference of g, which depends on it"), changes(cib, "a"));
  }

  @Test
  void aPrimaryIsDrawnAwayFromTheOnlyNodeOfWhatAvoidsIt() {
    CibBuilder cib =
        nodes("m", "n")
            .resources(primitive("a"), primitive("b"))
            .constraints(ban("b", "n"), with("b", "a", "-10"));

    assertEquals(List.of("n 10: preference of b, which depends on it"), changes(cib, "a"));
  }

  @Test
  void anUnmanagedMemberFollowsTheOneBeforeIt() {
    CibBuilder cib =
        nodes("n", "m")
            .resources(
                primitive("a"), group("g", primitive("b"), primitive("c", "is-managed=false")))
            .constraints(with("g", "a"));

    assertEquals(List.of("n -1000000: together with b, which is on m"), changes(cib, "c"));
  }
}
