package io.systole.scheduler.simulate;

import static java.util.Objects.requireNonNull;

import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.ActionCauseText;
import java.util.List;

/** The changes of a plan with their reasons in an administrator's words. */
public final class PlainLanguageSummary {
  private PlainLanguageSummary() {}

  /** The changes, in the order of {@link TransitionSummary#of}. */
  public static List<Change> of(Plan plan) {
    ActionCauseText causes = new ActionCauseText(plan);
    return TransitionSummary.withReasons(plan).stream()
        .map(one -> plain(plan, causes, one))
        .toList();
  }

  private static Change plain(
      Plan plan, ActionCauseText causes, TransitionSummary.Reasoned reasoned) {
    if (reasoned.change() instanceof Change.OfResource change && !change.reason().isEmpty()) {
      Resource resource = requireNonNull(plan.cluster().resource(change.resource()));
      return change.because(causes.of(resource, reasoned.reason()));
    }
    return reasoned.change();
  }
}
