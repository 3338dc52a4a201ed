package io.systole.scheduler.simulate;

import static java.util.Objects.requireNonNull;

import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.ActionCauses;
import java.util.List;

/** The changes of a plan with their reasons in an administrator's words. */
public final class PlainChanges {
  private PlainChanges() {}

  /** The changes, in the order of {@link Changes#of}. */
  public static List<Change> of(Plan plan) {
    ActionCauses causes = new ActionCauses(plan);
    return Changes.withReasons(plan).stream().map(one -> plain(plan, causes, one)).toList();
  }

  private static Change plain(Plan plan, ActionCauses causes, Changes.Reasoned reasoned) {
    if (reasoned.change() instanceof Change.OfResource change && !change.reason().isEmpty()) {
      Resource resource = requireNonNull(plan.cluster().resource(change.resource()));
      return change.because(causes.of(resource, reasoned.reason()));
    }
    return reasoned.change();
  }
}
