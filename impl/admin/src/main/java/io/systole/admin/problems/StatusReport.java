package io.systole.admin.problems;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.failover.Failover;
import io.systole.admin.progress.Progress;
import io.systole.admin.rehearse.FailoverPredictor;
import io.systole.admin.status.ChangeStatus;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.HealthReport;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.status.StatusSummary;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.configuration.PendingRevert;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.FailureHistory;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a cluster, with its restrictions and its problems.
 *
 * @param problems the problems, the most urgent first
 * @param failovers whether each working service could fail over; empty while the cluster is busy
 * @param bans the location constraints that give a negative score now
 * @param tickets the tickets that are known or that constraints need, sorted by name
 * @param daemons the daemons' reports; empty unless the CIB belongs to this node's running cluster
 */
@RecordBuilder
public record StatusReport(
    ClusterStatus cluster,
    ImmutableList<Problem> problems,
    ImmutableList<Failover> failovers,
    HealthReport health,
    Progress progress,
    ImmutableList<FailCount> failCounts,
    ImmutableList<ResourceGraph.Location> bans,
    ImmutableList<ClusterState.Ticket> tickets,
    Optional<Revert> pendingRevert,
    ChangeStatus changes,
    Optional<DaemonStatus> daemons)
    implements StatusReportBuilder.With {

  /**
   * How often a resource has failed on a node since its last cleanup.
   *
   * @param count 1000000 stands for INFINITY
   * @param threshold the count at which the resource leaves the node; 0 for never
   */
  public record FailCount(
      String resource, String node, int count, int threshold, Optional<Instant> lastFailure) {}

  /** A pending revert. It undoes the last change if one of the services is down at the deadline. */
  public record Revert(Instant deadline, ImmutableList<String> services) {}

  /**
   * The status of the session's CIB. For a running cluster it includes the reports of the daemons.
   */
  public static StatusReport of(Session session) throws AdminException {
    CibAccess access = session.cib();
    return of(session, access, access.query(""));
  }

  /** The status of a CIB that the caller has just read, including the failover predictions. */
  public static StatusReport of(Session session, CibAccess access, Element cib)
      throws AdminException {
    StatusSummary summary = new StatusSummary(cib, Instant.now().getEpochSecond());
    return of(session, access, summary)
        .withFailovers(FailoverPredictor.ask(session, access, summary.cluster(), cib).services());
  }

  /** The status of the session's CIB, without the predictions of failovers. */
  public static StatusReport ofProblems(Session session) throws AdminException {
    CibAccess access = session.cib();
    return of(session, access, new StatusSummary(access.query(""), Instant.now().getEpochSecond()));
  }

  /** Asks for the status, without the reports of the daemons. */
  public record Status(List<String> missingControllers) implements CibQuestion<StatusReport> {
    @Override
    public Class<StatusReport> result() {
      return StatusReport.class;
    }

    @Override
    public StatusReport answer(CibWithAclUser view) {
      return new StatusReportFilter(view.visibility())
          .report(StatusReport.of(view.whole(), missingControllers));
    }
  }

  private static StatusReport of(Session session, CibAccess access, StatusSummary summary)
      throws AdminException {
    List<String> missing = Progress.missingControllers(session);
    StatusReport report =
        access.askIfRestricted(new Status(missing)).orElseGet(() -> of(summary, missing));
    return session.redirection().isPresent() ? report : report.live(session, summary.cluster());
  }

  /** The status from a CIB alone, without the reports of the daemons. */
  public static StatusReport of(Element cib) {
    return of(cib, List.of());
  }

  /** The status from a CIB alone, given the members that have no controller. */
  public static StatusReport of(Element cib, List<String> missingControllers) {
    return of(new StatusSummary(cib, Instant.now().getEpochSecond()), missingControllers);
  }

  /** The status of a CIB that a node had at an earlier time. */
  public static StatusReport at(Element cib, long nowEpochSeconds) {
    return of(new StatusSummary(cib, nowEpochSeconds), List.of());
  }

  /** The status from the part of the CIB that a user may read, with an empty list of problems. */
  public static StatusReport ofPart(Element cib) {
    StatusSummary summary = new StatusSummary(cib, Instant.now().getEpochSecond());
    return facts(summary, summary.present(), List.of());
  }

  private static StatusReport of(StatusSummary summary, List<String> missingControllers) {
    ClusterState present = summary.present();
    StatusReport facts = facts(summary, present, missingControllers);
    return facts.withProblems(Problems.of(summary.cib(), present, facts));
  }

  private static StatusReport facts(
      StatusSummary summary, ClusterState present, List<String> missingControllers) {
    ClusterState cluster = summary.cluster();
    return new StatusReport(
        summary.read(),
        ImmutableList.of(),
        ImmutableList.of(),
        HealthReport.of(present),
        summary.progress(missingControllers),
        failCounts(cluster),
        ResourceGraph.Location.all(cluster).stream()
            .filter(one -> one.score() < 0)
            .collect(toImmutableList()),
        cluster.knownTickets(),
        PendingRevert.of(cluster.cib())
            .map(one -> new Revert(Instant.ofEpochSecond(one.deadline()), one.services())),
        ChangeStatus.of(cluster),
        Optional.empty());
  }

  /** Adds the reports of the local daemons and the start times of outages to this status. */
  public StatusReport live(Session session, ClusterState state) throws AdminException {
    StatusReport reported = with(DaemonStatus.of(session, state));
    return reported.withProblems(OutageStartTimes.added(reported.problems, session, state));
  }

  public StatusReport with(DaemonStatus reports) {
    return withProblems(Problems.with(this, reports, Instant.now()))
        .withDaemons(Optional.of(reports));
  }

  private static ImmutableList<FailCount> failCounts(ClusterState cluster) {
    FailureHistory history = cluster.failCounts();
    Map<List<String>, FailCount> counts = new LinkedHashMap<>();
    for (Node node : cluster.nodes().stream().filter(history::anyOn).toList()) {
      for (Resource resource : cluster.resources()) {
        int count = resource.isPrimitive() ? history.remembered(resource, node) : 0;
        if (count > 0) {
          String name = StatusSummary.name(resource);
          Optional<Instant> last =
              Optional.of(history.last(resource, node))
                  .filter(time -> time > 0)
                  .map(Instant::ofEpochSecond);
          counts.putIfAbsent(
              List.of(name, node.name()),
              new FailCount(name, node.name(), count, resource.migrationThreshold(), last));
        }
      }
    }
    return ImmutableList.copyOf(counts.values());
  }
}
