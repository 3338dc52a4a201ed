package io.systole.admin.problems;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static io.systole.admin.status.StatusFilter.keep;

import com.google.common.collect.ImmutableList;
import io.systole.admin.failover.Failover;
import io.systole.admin.progress.ProgressFilter;
import io.systole.admin.status.HealthReport;
import io.systole.admin.status.StatusFilter;
import io.systole.admin.view.AclVisibility;
import java.util.Optional;

/** Removes hidden resources, nodes and values from a status and its problems. */
public record StatusReportFilter(AclVisibility visibility) {

  /** Filters a report. Lists such as fail counts are read anew from the user's part of the CIB. */
  public StatusReport report(StatusReport whole) {
    if (visibility.showsAll()) {
      return whole;
    }
    StatusFilter filter = new StatusFilter(visibility);
    StatusReport own = StatusReport.ofPart(visibility.seen());
    return new StatusReport(
        filter.status(whole.cluster()),
        whole.problems().stream()
            .filter(one -> visibility.showsState(one.subject()))
            .flatMap(one -> problem(one, own).stream())
            .collect(toImmutableList()),
        Failover.visible(whole.failovers(), visibility),
        new HealthReport(
            filter.health(whole.health().primitives()),
            own.health().unhealthyNodes(),
            whole.health().lacksFenceDevice()),
        new ProgressFilter(visibility).progress(whole.progress()),
        keep(own.failCounts(), one -> visibility.shows(one.resource())),
        keep(own.bans(), whole.bans()::contains),
        keep(own.tickets(), whole.tickets()::contains),
        own.pendingRevert(),
        // Omit the pending requests to change the CIB, because they may name hidden resources.
        own.changes().withoutWaiting(),
        whole.daemons());
  }

  /**
   * Removes hidden names from a problem. Some summaries also quote values from the CIB. Such a
   * summary is masked, or is built again from the user's part of the CIB.
   */
  private Optional<Problem> problem(Problem one, StatusReport own) {
    Problem.Response response = one.response();
    boolean quotes =
        switch (one.kind()) {
          case CHANGES, UNHEALTHY, ON_TRIAL, DEVICE_TEST, STANDBY -> !visibility.showsCluster();
          default -> false;
        };
    Optional<String> summary =
        !quotes
            ? Optional.of(visibility.names(one.summary()))
            : switch (one.kind()) {
              case CHANGES ->
                  Optional.of(String.join(" ", own.changes().withoutWaiting().sentences()));
              case UNHEALTHY ->
                  own.health().unhealthyNodes().stream()
                      .filter(node -> node.node().equals(one.subject()))
                      .map(HealthReport.UnhealthyNode::sentence)
                      .findFirst();
              case STANDBY -> Optional.of(one.subject() + " is in standby");
              default -> Optional.of(visibility.text(one.summary()));
            };
    boolean mayAct =
        response.remedies().stream().allMatch(each -> visibility.shows(each.subject()));
    return summary
        .filter(text -> !text.isEmpty())
        .map(text ->
            new Problem(
                one.kind(),
                one.severity(),
                one.subject(),
                text,
                one.since(),
                one.cause().map(visibility::text),
                new Problem.Response(
                    response.reaction().map(visibility::names),
                    response.left().map(time -> time.visible(visibility)),
                    response.advice().filter(_ -> mayAct).map(visibility::names),
                    mayAct ? response.remedies() : ImmutableList.of()),
                one.runbook().filter(this::isReadable)));
  }

  private boolean isReadable(String value) {
    return visibility
        .seen()
        .descendants()
        .anyMatch(one -> one.attribute("value", "").equals(value));
  }
}
