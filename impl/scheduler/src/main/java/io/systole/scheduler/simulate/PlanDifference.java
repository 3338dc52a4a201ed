package io.systole.scheduler.simulate;

import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Describes a plan's changes to resources and nodes as lines of text. */
public final class PlanDifference {

  private PlanDifference() {}

  /** A line for each node that is fenced and each resource that changes, with its reason. */
  public static List<String> lines(Plan plan, Predicate<Resource> meant) {
    return PlainLanguageSummary.of(plan).stream()
        .filter(change ->
            !(change instanceof Change.OfResource one)
                || Optional.ofNullable(plan.cluster().resource(one.resource())).stream()
                    .allMatch(meant))
        .map(PlanDifference::line)
        .toList();
  }

  /**
   * One planned change as a line of text, with the resource or node that it is about.
   *
   * @param service the outermost resource; empty for a node
   * @param history the transition keys of the resource's past operations. They distinguish a new
   *     decision from an earlier decision with the same text
   */
  public record Decision(String subject, String service, String text, List<String> history) {}

  public static List<Decision> decisions(Plan plan) {
    return PlainLanguageSummary.of(plan).stream()
        .map(change ->
            switch (change) {
              case Change.OfNode one -> new Decision(one.node(), "", line(one), List.of());
              case Change.OfResource one -> {
                Resource resource = plan.cluster().resource(one.resource());
                String service = resource == null ? one.resource() : resource.outermost().id();
                yield new Decision(
                    one.resource(),
                    service,
                    line(one),
                    resource == null ? List.of() : history(resource));
              }
            })
        .toList();
  }

  /** A change from {@link PlainLanguageSummary} as a line of text, with its reason. */
  public static String line(Change change) {
    return change.plainText();
  }

  private static List<String> history(Resource resource) {
    return resource.status().histories().values().stream()
        .flatMap(history -> history.entries().stream())
        .filter(entry ->
            entry.task() != Task.MONITOR
                && entry.task() != Task.NOTIFY
                && !entry.xml().has(HistoryEntry.PROJECTED))
        .map(entry -> entry.xml().attribute("transition-key", ""))
        .toList();
  }
}
