package io.systole.admin.why;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.plan.PlanFilter;
import io.systole.admin.progress.Progress;
import io.systole.admin.progress.ProgressFilter;
import io.systole.admin.status.StatusFilter;
import io.systole.admin.view.AclVisibility;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.why.PlanExplainer;
import java.util.List;
import java.util.Optional;

/** Removes hidden names and values from the reasons of a plan. */
public record ReasonFilter(AclVisibility visibility) {

  /** Explains a resource or node to the user. A hidden name fails as if it did not exist. */
  public Reasons reasons(Plan explained, Progress progress, String name, Optional<String> node)
      throws AdminException {
    if (visibility.showsAll()) {
      return Reasons.of(explained, progress, name, node);
    }
    if (node.isPresent() && !showsNode(explained, node.get())) {
      throw AdminException.noSuch("node", node.get(), CibFragments.nodeNames(visibility.seen()));
    }
    if (PlanExplainer.find(explained, name) == null
        ? !showsNode(explained, name)
        : !visibility.shows(name)) {
      throw AdminException.noSuch(
          "resource or node", name, CibFragments.resourceIds(visibility.seen()));
    }
    Reasons whole =
        Reasons.of(
            new Reasons.Basis(
                explained,
                new ProgressFilter(visibility).progress(progress),
                one -> visibility.showsState(one.id())),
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
        new PlanFilter(visibility).steps(whole.steps()),
        new StatusFilter(visibility).failures(whole.failures()),
        visibility.showsCluster() ? whole.scores() : ImmutableList.of(),
        whole.elements().stream()
            .flatMap(one -> visibility.element(one.id()).stream())
            .collect(toImmutableList()));
  }

  private boolean showsNode(Plan plan, String name) {
    Node node = plan.cluster().node(name);
    return node != null && visibility.shows(node.name());
  }
}
