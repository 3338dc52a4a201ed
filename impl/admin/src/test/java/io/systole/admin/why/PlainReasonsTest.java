package io.systole.admin.why;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Iterables;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.Restart;
import io.systole.admin.change.Preview;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.Step;
import io.systole.admin.progress.Progress;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.ShortXml;
import io.systole.testing.cibs.TableCib;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Reasons are in an administrator's words, and name the true cause. */
final class PlainReasonsTest {
  private static final Pattern JARGON =
      Pattern.compile(
          "node availability|INFINITY times|assignment|unrunnable|unmigrateable|^required |#group|wishes|definition change");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          its target-role is Stopped | [s{target-role=Stopped}] | s@n1 | &
          stop-all-resources is set | [s] | s@n1 | option stop-all-resources=true
          it is no longer configured | [a] | s@n1 | &
          it needs a, which will not run | <group id='g'>[a{target-role=Stopped}][s]</group> | a@n1 s@n1 | &
          it needs a, which will not run | [a{target-role=Stopped}][s] | a@n1 s@n1 | <rsc_colocation id='c' rsc='s' with-rsc='a' score='INFINITY'/>
          n1 is in standby; l keeps it off n2 | [s] | s@n1 | n1 standby=on & <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          n1 is in standby | <clone id='c'>[s]</clone> | s@n1 s@n2 | n1 standby=on
          its clone has more instances than it allows | <clone id='c'>{clone-max=1}[s]</clone> | s@n1 s@n2 | &
          no location constraint allows it on n1; no location constraint allows it on n2 | [s] | s@n1 | option symmetric-cluster=false
          """)
  void aStopNamesItsCause(String cause, String resources, String history, String changes)
      throws Exception {
    Plan plan = Plan.of(TableCib.of(resources, history, changes), 0, Origin.SAVED);
    assertEquals(List.of("node availability"), reasonsOfStops(Step.of(plan)));
    assertEquals(List.of(cause), reasonsOfStops(Step.explained(plan)));
  }

  @Test
  void nodesWithTheSameObstacleAreCounted() throws Exception {
    Element cib =
        ShortXml.cib(
            "<p id='a'/>",
            "<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/><node id='4' uname='n4'/></nodes>");
    Element offline = cib.withoutChildren(part -> part.is("status")).plus(Element.of("status"));
    assertEquals(
        "No node can run a: n1 is offline (also 3 other nodes).",
        Reasons.of(Plan.explained(offline, 0, Origin.SAVED), Progress.NONE, "a", Optional.empty())
            .answer()
            .getLast());
  }

  @Test
  void aRestartIsPreviewedWithItsCauseAndItsStart() throws Exception {
    Preview preview =
        SimulatedCluster.running("<p id='a'/>")
            .preview(new Restart("a", Optional.empty(), SimulatedCluster.LIMIT, _ -> {}));
    assertEquals(
        List.of("Stop a on n1 because a command stops it for a time", "Start a on n1"),
        preview.plan().caused().stream().map(Step::text).toList());
  }

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#ofSuite")
  @Tag("slow")
  void noReasonIsJargonAndOnlyReasonsDifferInTheSuite(String name) throws Exception {
    noReasonIsJargonAndOnlyReasonsDiffer(name);
  }

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#drawn")
  void noReasonIsJargonAndOnlyReasonsDiffer(String name) throws Exception {
    Element cib = Laws.cib(name);
    Plan plan = PlanForecast.explained(cib, SavedCib.now(cib), Origin.SAVED);
    List<Step> steps = Step.explained(plan);
    assertEquals(withoutReasons(Step.of(plan)), withoutReasons(steps));
    assertEquals(steps, Step.explained(PlanForecast.plan(cib, SavedCib.now(cib), Origin.SAVED)));
    List<String> texts =
        new ArrayList<>(
            steps.stream()
                .filter(step -> step.kind() != Step.Kind.FENCE)
                .map(Step::reason)
                .toList());
    for (Resource top : Iterables.limit(plan.cluster().topLevel(), 20)) {
      Reasons reasons = Reasons.of(plan, Progress.NONE, top.id(), Optional.empty());
      texts.addAll(reasons.answer());
      reasons.scores().stream()
          .flatMap(table -> table.nodes().stream())
          .flatMap(row -> row.parts().stream())
          .forEach(part -> texts.add(part.reason() + part.element().orElse("")));
    }
    assertEquals(List.of(), texts.stream().filter(JARGON.asPredicate()).toList());
  }

  private static List<String> reasonsOfStops(List<Step> steps) {
    return steps.stream()
        .filter(step -> step.kind() == Step.Kind.STOP && step.resource().startsWith("s"))
        .map(Step::reason)
        .toList();
  }

  private static List<String> withoutReasons(List<Step> steps) {
    return steps.stream()
        .map(step -> step.text().replaceFirst(" because .*", "") + step.interrupts())
        .toList();
  }
}
