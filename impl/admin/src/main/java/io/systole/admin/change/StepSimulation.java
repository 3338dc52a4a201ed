package io.systole.admin.change;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.plan.Fencing;
import io.systole.admin.plan.PlanFilter;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.TransitionSequence;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.PendingRevert;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Simulates the steps of an action. Each wait step runs the simulated cluster until idle. */
public final class StepSimulation {

  /** One step of an action for the simulation: CIB edits, goals to wait for, or a fencing. */
  public record Stage(
      List<Element> edits, Optional<List<GoalState>> goals, Optional<Fencing> fencing) {}

  private StepSimulation() {}

  /** Previews the steps. Fails if a wait, such as "db to stop", fails in the simulation. */
  static Preview of(ActionWorkingCopy target, Instant now) throws AdminException {
    Element before = target.cib();
    Element after = target.copy().root();
    // A change can schedule its own revert. Hide that bookkeeping entry from the difference.
    ConfigurationDiff difference =
        PendingRevert.of(after).isPresent()
            ? ConfigurationDiff.between(PendingRevert.without(before), PendingRevert.without(after))
            : ConfigurationDiff.between(before, after);
    return new Preview(
        difference,
        target
            .session()
            .cib()
            .ask(
                new Steps(
                    target.copy().recorded().stream().map(StepSimulation::stage).toList(),
                    now.getEpochSecond()),
                before),
        Preview.basisOf(before),
        target.steps().stream().flatMap(StepSimulation::sentence).collect(toImmutableList()),
        target.notes(),
        ImmutableList.of());
  }

  /** Simulates on the whole CIB, and filters the result for the user. */
  public static PlanPreview plan(CibWithAclUser before, List<Stage> steps, long now)
      throws AdminException {
    TransitionSequence without = TransitionSequence.of(before.whole(), now, Origin.LIVE);
    Optional<TransitionSequence> course = Optional.empty();
    CibWithAclUser view = before;
    AclVisibility visibility = before.visibility();
    for (int at = 0; at < steps.size(); at++) {
      Stage step = steps.get(at);
      if (!step.edits().isEmpty()) {
        view = view.changed(Element.of("change").withChildren(step.edits()));
        visibility = visibility.plus(view.visibility());
      }
      if (step.fencing().filter(one -> one.hitsMember(without.rest())).isPresent()) {
        return new PlanFilter(visibility).preview(step.fencing().get().preview(without));
      }
      Element cib = view.whole();
      if (step.goals().isPresent() || at == steps.size() - 1) {
        course =
            Optional.of(
                course
                    .map(soFar -> soFar.then(cib))
                    .orElseGet(() -> TransitionSequence.of(cib, now, Origin.LIVE)));
      }
      if (step.goals().isPresent()) {
        Optional<String> missed =
            GoalState.missed(
                    GoalState.visible(step.goals().get(), visibility), course.orElseThrow().rest())
                .stream()
                .findFirst();
        if (missed.isPresent()) {
          throw new AdminException(
              Kind.ERROR,
              "in a simulation, " + missed.get(),
              "Nothing was changed. See: systole status");
        }
      }
    }
    return new PlanFilter(visibility)
        .preview(PlanPreview.of(without.plans(), course.orElse(without).plans()));
  }

  private static Stage stage(RecordingCib.Recorded one) {
    return new Stage(
        one.edits(),
        one.step() instanceof ChangeStep.Wait wait ? Optional.of(wait.goals()) : Optional.empty(),
        one.step() instanceof ChangeStep.Fence fence
            ? Optional.of(fence.fencing())
            : Optional.empty());
  }

  private static Stream<String> sentence(ChangeStep step) {
    return switch (step) {
      case ChangeStep.Hold hold -> Stream.of(hold.purpose());
      case ChangeStep.Wait wait -> Stream.of("Wait for " + wait.event());
      case ChangeStep.Release release ->
          Stream.of(
              "End the "
                  + release.hold().name()
                  + (release.difference().isEmpty() ? "" : ", and change the configuration"));
      case ChangeStep.Edit _,
          ChangeStep.Merge _,
          ChangeStep.Attribute _,
          ChangeStep.Fence _,
          ChangeStep.Call _ ->
          Stream.empty();
    };
  }

  /** Asks for the plan that the steps of an action would cause. */
  public record Steps(List<Stage> stages, long nowEpochSeconds)
      implements CibQuestion<PlanPreview> {
    @Override
    public Class<PlanPreview> result() {
      return PlanPreview.class;
    }

    @Override
    public PlanPreview answer(CibWithAclUser view) throws AdminException {
      return StepSimulation.plan(view, stages, nowEpochSeconds);
    }
  }
}
