package io.systole.admin.plan;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.progress.ProgressFilter;
import io.systole.admin.view.AclVisibility;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Removes hidden names and values from plans. The user still learns that hidden services are
 * affected.
 */
public record PlanFilter(AclVisibility visibility) {

  public PlanPreview preview(PlanPreview whole) {
    return new PlanPreview(
        whole.withChange(),
        new ProgressFilter(visibility).running(whole.underWay()),
        steps(whole.caused()),
        steps(whole.dueAnyway()),
        steps(whole.dropped()),
        whole.placements().stream()
            .filter(one -> visibility.showsState(one.resource()))
            .map(one ->
                new PlanPreview.Placement(
                    one.resource(),
                    one.added(),
                    one.before().map(visibility::name),
                    one.after().map(visibility::name)))
            .collect(toImmutableList()),
        whole.outages().stream()
            .filter(one -> visibility.showsState(one.service()))
            .map(one -> new PlanPreview.Outage(one.service(), one.time().visible(visibility)))
            .collect(toImmutableList()),
        whole.operations());
  }

  /** The steps with hidden names masked. Steps that then look equal are merged. */
  public ImmutableList<Step> steps(List<Step> whole) {
    return visibility.showsCluster()
        ? ImmutableList.copyOf(whole)
        : whole.stream().map(this::step).distinct().collect(toImmutableList());
  }

  private Step step(Step one) {
    boolean open = visibility.showsState(one.resource());
    UnaryOperator<String> place = node -> open ? visibility.name(node) : AclVisibility.HIDDEN;
    return new Step(
        one.kind(),
        visibility.name(one.resource()),
        visibility.name(one.name()),
        one.from().map(place),
        one.to().map(place),
        one.role(),
        one.nextRole(),
        one.fenceAction(),
        visibility.shows(one.resource()) ? visibility.text(one.reason()) : "",
        one.blocked(),
        one.interrupts());
  }
}
