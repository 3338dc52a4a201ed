package io.systole.scheduler.simulate;

import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Describes the difference that a plan makes to the cluster. */
public final class PlanDifference {

  private PlanDifference() {}

  /** A line for each node that is fenced and each resource that changes, with its reason. */
  public static List<String> lines(Plan plan, Predicate<Resource> meant) {
    return Changes.of(plan).stream()
        .filter(change ->
            !(change instanceof Change.OfResource one)
                || Optional.ofNullable(plan.cluster().resource(one.resource())).stream()
                    .allMatch(meant))
        .map(change -> change.text(new Change.Widths(0, 0)).replaceAll(" +", " "))
        .toList();
  }
}
