package io.systole.admin.view;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.Step;
import io.systole.admin.status.Progress;
import io.systole.admin.why.Reasons;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.why.Why;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Removes hidden names and values from plans and their reasons. The user still learns that hidden
 * services are affected.
 */
public record PlanFilter(Visibility visibility) {

  public PlanPreview preview(PlanPreview whole) {
    return new PlanPreview(
        whole.withChange(),
        new StatusFilter(visibility).running(whole.underWay()),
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
            .map(one ->
                new PlanPreview.Outage(
                    one.service(), new StatusFilter(visibility).time(one.time())))
            .collect(toImmutableList()),
        whole.operations());
  }

  /** Equal steps of hidden resources become one. */
  public ImmutableList<Step> steps(List<Step> whole) {
    return visibility.showsCluster()
        ? ImmutableList.copyOf(whole)
        : whole.stream().map(this::step).distinct().collect(toImmutableList());
  }

  /** As {@link Reasons#of}. A hidden name gets the answer of one that does not exist. */
  public Reasons reasons(Plan explained, Progress progress, String name, Optional<String> node)
      throws AdminException {
    if (visibility.showsAll()) {
      return Reasons.of(explained, progress, name, node);
    }
    if (node.isPresent() && !showsNode(explained, node.get())) {
      throw AdminException.noSuch("node", node.get(), CibFragments.nodeNames(visibility.seen()));
    }
    if (Why.find(explained, name) == null ? !showsNode(explained, name) : !visibility.shows(name)) {
      throw AdminException.noSuch(
          "resource or node", name, CibFragments.resourceIds(visibility.seen()));
    }
    StatusFilter status = new StatusFilter(visibility);
    Reasons whole =
        Reasons.of(
            new Reasons.Basis(
                explained, status.progress(progress), one -> visibility.showsState(one.id())),
            name,
            node);
    String subject =
        whole.resource().orElseGet(() -> requireNonNull(explained.cluster().node(name)).name());
    List<String> timed = whole.progress().sentences();
    return new Reasons(
        whole.resource(),
        whole.node(),
        visibility.showsState(subject)
            ? whole.answer().stream()
                .map(line -> timed.contains(line) ? line : visibility.text(line))
                .collect(toImmutableList())
            : ImmutableList.of("Your access lists hide the state of " + name + "."),
        whole.problems(),
        whole.progress(),
        steps(whole.steps()),
        status.failures(whole.failures()),
        visibility.showsCluster() ? whole.scores() : ImmutableList.of(),
        whole.elements().stream()
            .flatMap(one -> visibility.element(one.id()).stream())
            .collect(toImmutableList()));
  }

  private boolean showsNode(Plan plan, String name) {
    Node node = plan.cluster().node(name);
    return node != null && visibility.shows(node.name());
  }

  private Step step(Step one) {
    boolean open = visibility.showsState(one.resource());
    UnaryOperator<String> place = node -> open ? visibility.name(node) : Visibility.HIDDEN;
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
