package io.systole.setup.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.Redaction;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.Step;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.node.snapshots.Snapshot;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibGenerator;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Histories;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.SampleCluster;
import io.systole.testing.cibs.Trait;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The input of a plan in a report has no secret, and gives the steps of the real one. */
final class MaskedInputLawTest {

  private static final CibGenerator SETTLED =
      Generators.TIME_DEPENDENT.without(Trait.FAILURE_TIMEOUT, Trait.PENDING_OPERATIONS);

  static LongStream seeds() {
    return Seeds.range(30, 500);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void hidingInventsNoRestartAndHidesNone(long seed) throws Exception {
    for (CibGenerator generator : List.of(SETTLED, Generators.TIME_DEPENDENT)) {
      Element real = RunningOperations.inLedger(generator.draw(seed));
      Element masked = masked(real, _ -> false);
      assertEquals(
          Step.of(PlanForecast.live(real, CibGenerator.NOW, Origin.LIVE)),
          Step.of(PlanForecast.live(masked, SavedCib.now(masked), Origin.SAVED)));
      String text = Xml.write(masked);
      for (String password : List.of(CibGenerator.PASSWORD, CibGenerator.OLD_PASSWORD)) {
        String pair = "password=" + password;
        Stream.of(password, Histories.digest(pair, "port=1"), Histories.digest(pair))
            .forEach(secret -> assertFalse(text.contains(secret), secret));
      }
    }
  }

  /** These names are common in the suite, so that many of its digests have to be replaced. */
  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#ofSuite")
  @Tag("slow")
  void theSuiteGivesTheSameSteps(String name) throws Exception {
    Element real = Laws.cib(name);
    Element masked = masked(real, hidden -> hidden.matches("ip|ipaddr|login|fake|device|config"));
    assertEquals(steps(real, Origin.LIVE), steps(masked, Origin.SAVED));
  }

  @Test
  void aPasswordThatIsAlsoANameLeavesTheCibValid() throws Exception {
    Element real = SampleCluster.cib("parameter password=node & parameter args=-pnode");
    Element masked = masked(real, _ -> false);
    assertEquals(List.of(), SavedCib.refusal(masked).stream().toList());
    assertTrue(Xml.write(masked).contains("value=\"-p(hidden)\""));
  }

  private static List<Step> steps(Element cib, Origin origin) {
    return Step.of(Plan.of(InMemoryCibUpgrade.of(cib), CibGenerator.NOW, origin));
  }

  private static Element masked(Element cib, Predicate<String> further) {
    Snapshot.Summary summary =
        new Snapshot.Summary(
            CibGenerator.NOW,
            "",
            "",
            true,
            ImmutableList.of(),
            "",
            ImmutableList.of(),
            0,
            ImmutableList.of());
    return PlanInputCollector.masked(new Snapshot(summary, cib), new Redaction(further));
  }
}
