package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.ChangeStep;
import io.systole.admin.change.GoalState;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.TransitionSequence;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;

/**
 * Several edits as one change of the configuration. Each edit sees the result of the earlier edits.
 * Only the final result is verified, and the cluster never plans for a state in between. If an edit
 * deletes a resource that runs, that resource is stopped before the change.
 *
 * @param limit the longest wait for a resource to stop
 */
public record EditBatch(List<Action<?>> edits, Duration limit) implements Action<CibVersion> {
  public static final int MAX_EDITS = 50;

  private record Sum(Element cib, boolean stopsFirst) {}

  @Override
  public CibVersion perform(ActionWorkingCopy target) throws AdminException {
    if (edits.isEmpty() || edits.size() > MAX_EDITS) {
      throw AdminException.usage(
          "the change has " + edits.size() + " edits", "Give 1 to " + MAX_EDITS + ".");
    }
    Element before = target.cib();
    Sum sum = sum(target, before);
    // Edits that cancel out can still leave an empty attribute set behind, so use the old CIB.
    Element after = ConfigurationDiff.between(before, sum.cib()).isEmpty() ? before : sum.cib();
    Action<CibVersion> atOnce =
        own -> own.applyIfUnchanged(ConfigurationEdits.between(own.cib(), after));
    // A batch that deletes running resources stops them first, and then computes its edits again.
    // An edit may look up where a resource runs, so it gets the status from before the stop.
    ChangeStep.Rewrite afterStop =
        cib -> {
          Element edited = withStatusOf(cib, sum(target, withStatusOf(before, cib)).cib());
          if (!cib.child("status").equals(before.child("status"))) {
            requireNoFurtherLoss(lost(before, after), lost(cib, edited));
          }
          return edited;
        };
    return sum.stopsFirst()
        ? StopBeforeEdit.perform(
            target, afterStop, atOnce, new StopBeforeEdit.Manner(false, true, limit))
        : atOnce.perform(target);
  }

  @Override
  public CibVersion executed(CibVersion planned, CibVersion version) {
    return version;
  }

  @Override
  public AgentValidationMode agentCheck() {
    return edits.stream()
        .map(Action::agentCheck)
        .reduce(AgentValidationMode.NONE, AgentValidationMode::and);
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }

  private Sum sum(ActionWorkingCopy target, Element start) throws AdminException {
    Element cib = start;
    boolean stopsFirst = false;
    for (int at = 0; at < edits.size(); at++) {
      try {
        ActionWorkingCopy.Trial trial = target.tryOut(edits.get(at), cib);
        requireEdit(trial, cib);
        stopsFirst |= stopsFirst(trial.steps());
        cib = trial.cib();
      } catch (AdminException e) {
        throw new AdminException(e.kind(), "edit " + (at + 1) + ": " + e.getMessage(), e.remedy());
      }
    }
    return new Sum(cib, stopsFirst);
  }

  private static List<String> lost(Element before, Element after) {
    long now = SavedCib.now(before);
    return Services.lost(
        TransitionSequence.of(before, now, Origin.LIVE).rest(),
        TransitionSequence.of(after, now, Origin.LIVE).rest());
  }

  /** Fails if more services would be down than the preview showed, e.g. after a node failure. */
  private static void requireNoFurtherLoss(List<String> previewed, List<String> now)
      throws AdminException {
    List<String> further = now.stream().filter(id -> !previewed.contains(id)).toList();
    if (!further.isEmpty()) {
      throw new AdminException(
          AdminException.Kind.UNSAFE,
          "the cluster has changed during the stop, and "
              + String.join(", ", further)
              + " would now run nowhere",
          "Nothing was changed. See: systole status");
    }
  }

  private static Element withStatusOf(Element source, Element cib) {
    Element bare = cib.withoutChildren(part -> part.is("status"));
    return source.child("status").map(bare::plus).orElse(bare);
  }

  private static void requireEdit(ActionWorkingCopy.Trial trial, Element before)
      throws AdminException {
    boolean edits =
        stopsFirst(trial.steps())
            || trial.steps().stream()
                .allMatch(
                    step -> step instanceof ChangeStep.Edit || step instanceof ChangeStep.Merge);
    if (!edits || !trial.cib().child("status").equals(before.child("status"))) {
      throw AdminException.usage(
          "this action does more than edit the configuration", "Apply it by itself.");
    }
  }

  /** Whether the steps stop resources, wait, and edit. False for a restart, which has no edit. */
  private static boolean stopsFirst(List<ChangeStep> steps) {
    return steps.size() == 3
        && steps.getFirst() instanceof ChangeStep.Hold
        && steps.get(1) instanceof ChangeStep.Wait wait
        && wait.goals().stream().allMatch(goal -> goal.kind() == GoalState.Kind.STOPPED)
        && steps.getLast() instanceof ChangeStep.Release release
        && !release.difference().isEmpty();
  }
}
