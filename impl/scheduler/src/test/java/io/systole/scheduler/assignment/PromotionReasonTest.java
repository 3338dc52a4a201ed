package io.systole.scheduler.assignment;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.PlanExplainer;
import io.systole.testing.cibs.CibBuilder;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A promoted role that has to be with another resource. */
class PromotionReasonTest {

  private static String bundle(String id) {
    return "<bundle id='%s'><podman image='i' replicas='1' promoted-max='1'/>".formatted(id)
        + "<network control-port='3121'/>%s</bundle>".formatted(primitive(id + "-db"));
  }

  private static String promotedWith(String dependent, String primary) {
    return "<rsc_colocation id='k' score='INFINITY' rsc='%s' rsc-role='Promoted' %s/>"
        .formatted(dependent, primary);
  }

  private static long promotions(GraphWords plan, String resource) {
    return plan.work().stream().filter(a -> a.startsWith(resource + ":0_promote_0")).count();
  }

  @ParameterizedTest
  @CsvSource({"Started, 1", "Stopped, 0"})
  void nothingIsPromotedWhileItsPrimaryRunsNowhere(String role, int promoted) {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(
                cloned("c", primitive("a"), "promotable=true"),
                primitive("b", "target-role=" + role))
            .constraints(promotedWith("c", "with-rsc='b'"))
            .status("n", "master-a", "10")
            .to(Plans::graph);
    assertEquals(promoted, promotions(plan, "a"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Started|Started|10|a:0 is chosen for promotion; its promotion score is 10.",
        "Started|Started|10|a:1 is not promoted: promoted-max is 1, and its promotion score of 5",
        "Started|Started|-3|is not promoted: its promotion score, with constraints, is -3.",
        "Started|Started|none|is not promoted: its node has no promotion score for it.",
        "Unpromoted|Started|10|a:0 is not promoted: its target-role",
        "Started|Stopped|10|a:0 is not promoted: the colocation k needs"
      })
  void whySaysWhatDecidedTheRole(String role, String ofPrimary, String score, String words) {
    CibBuilder cib =
        CibBuilder.nodes("n", "o")
            .resources(
                cloned("c", primitive("a"), "promotable=true", "target-role=" + role),
                primitive("b", "target-role=" + ofPrimary))
            .constraints(ofPrimary.equals("Stopped") ? promotedWith("c", "with-rsc='b'") : "")
            .status("o", "master-a", "5")
            .status("n", score.equals("none") ? "other" : "master-a", score);
    Plan plan = Plan.explained(cib.build(), 0, Origin.LIVE);
    Resource clone = Objects.requireNonNull(PlanExplainer.find(plan, "c"));
    String answer = String.join("\n", PlanExplainer.of(plan, clone, null).answer());
    assertTrue(answer.contains(words), answer);
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "-1, 0"})
  void aBundleIsPromotedOnlyBesideThePromotedReplicaOfItsPrimary(String score, int promoted) {
    String onHost =
        "<rsc_defaults><meta_attributes id='d'><nvpair id='h' name='container-attribute-target'"
            + " value='host'/></meta_attributes></rsc_defaults>";
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(bundle("x"), bundle("y"))
            .also(onHost)
            .constraints(promotedWith("x", "with-rsc='y' with-rsc-role='Promoted'"))
            .status("n", "master-x-db", "10")
            .status("n", "master-y-db", score)
            .to(Plans::graph);
    assertEquals(promoted, promotions(plan, "x-db"), () -> plan.work().toString());
  }
}
