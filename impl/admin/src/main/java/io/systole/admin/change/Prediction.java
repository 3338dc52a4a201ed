package io.systole.admin.change;

import static com.google.common.collect.ImmutableList.toImmutableList;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.plan.Course;
import io.systole.admin.plan.PlanPreview;
import io.systole.cib.ClusterOptions;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.Origin;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Simulates the steps of an action. The simulated cluster comes to rest at each wait. */
final class Prediction {

  private Prediction() {}

  /** Fails if a wait would miss its goal. */
  static Preview of(Target target, Instant now) throws AdminException {
    Element before = target.cib();
    Element after = target.copy().root();
    // The order to revert is no part of the difference that an administrator has asked for.
    ConfigurationDiff difference =
        PendingRevert.of(after).isPresent()
            ? ConfigurationDiff.between(PendingRevert.without(before), PendingRevert.without(after))
            : ConfigurationDiff.between(before, after);
    return new Preview(
        difference,
        plan(target, now.getEpochSecond()),
        Preview.basisOf(before),
        target.steps().stream().flatMap(Prediction::sentence).collect(toImmutableList()),
        target.notes());
  }

  private static PlanPreview plan(Target target, long now) throws AdminException {
    Course without = Course.of(target.cib(), now, Origin.LIVE);
    Optional<Course> course = Optional.empty();
    List<RecordingCib.Recorded> steps = target.copy().recorded();
    for (int at = 0; at < steps.size(); at++) {
      Element cib = steps.get(at).cib();
      ChangeStep step = steps.get(at).step();
      if (step instanceof ChangeStep.Wait || at == steps.size() - 1) {
        course =
            Optional.of(
                course
                    .map(soFar -> soFar.then(cib))
                    .orElseGet(() -> Course.of(cib, now, Origin.LIVE)));
      }
      if (step instanceof ChangeStep.Wait wait && seesAll(target)) {
        Optional<String> missed =
            Goal.missed(wait.goals(), course.orElseThrow().rest()).stream().findFirst();
        if (missed.isPresent()) {
          throw new AdminException(
              Kind.ERROR,
              "in a simulation, " + missed.get(),
              "Nothing was changed. See: systole status");
        }
      }
    }
    return PlanPreview.of(without.plans(), course.orElse(without).plans());
  }

  /** The simulation of a part of a CIB is no reason for a refusal. */
  private static boolean seesAll(Target target) {
    return target.cib().has("validate-with")
        && !ClusterOptions.withoutRules(target.cib()).flag(ClusterOption.ENABLE_ACL);
  }

  private static Stream<String> sentence(ChangeStep step) {
    return switch (step) {
      case ChangeStep.Hold hold -> Stream.of(hold.purpose());
      case ChangeStep.Wait wait -> Stream.of("Wait for " + wait.event());
      case ChangeStep.Release release ->
          Stream.of(
              "End the temporary stop"
                  + (release.difference().isEmpty() ? "" : ", and change the configuration"));
      case ChangeStep.Edit _, ChangeStep.Merge _, ChangeStep.Attribute _, ChangeStep.Call _ ->
          Stream.empty();
    };
  }
}
