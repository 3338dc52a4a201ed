package io.systole.admin.problems;

import static io.systole.admin.problems.Problem.Severity.CRITICAL;
import static io.systole.admin.problems.Problem.Severity.NOTICE;
import static io.systole.admin.problems.Problem.Severity.WARNING;

import com.google.common.collect.ImmutableSet;
import io.systole.admin.failover.Estimate;
import io.systole.admin.failover.FenceDeviceFinder;
import io.systole.admin.problems.Problem.Kind;
import io.systole.admin.problems.Problem.Remedy;
import io.systole.admin.problems.Problem.Response;
import io.systole.admin.problems.Problem.Since;
import io.systole.admin.status.ChangeStatus;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.admin.status.HealthReport;
import io.systole.cib.values.Values;
import io.systole.node.ExpectedFenceDevices;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The problems of the cluster as a whole, and those of its nodes. */
final class ClusterProblems {
  private static final int MAX_NAMED = 4;

  private final ClusterState cluster;
  private final StatusReport report;
  private final boolean hasStatus;
  private final List<Problem> found = new ArrayList<>();

  ClusterProblems(ClusterState cluster, StatusReport report) {
    this.cluster = cluster;
    this.report = report;
    hasStatus = cluster.cib().child("status").filter(all -> all.size() > 1).isPresent();
  }

  Stream<Problem> all() {
    report.cluster().nodes().values().forEach(node -> node(node).ifPresent(found::add));
    whole();
    report.cluster().deviceTests().forEach(this::deviceTest);
    for (HealthReport.UnhealthyNode one : report.health().unhealthyNodes()) {
      found.add(Problem.of(Kind.UNHEALTHY, WARNING, one.node(), one.sentence()));
    }
    return found.stream();
  }

  static Response wayOut(ChangeStatus changes) {
    return Response.advising(changes.advice().orElse(""), List.of());
  }

  static Response confirmation(String opening, String node) {
    return Response.advising(
        opening + " " + node + " off",
        List.of(new Remedy("fence-confirm", node, "systole fence-confirm " + node)));
  }

  private void whole() {
    if (hasStatus
        && cluster.cib().attribute("have-quorum").filter(one -> !Values.isTrue(one)).isPresent()) {
      found.add(
          Problem.of(
              Kind.NO_QUORUM,
              CRITICAL,
              "",
              "This part of the cluster has no quorum. Other nodes may have another view"));
    }
    if (report.health().lacksFenceDevice()) {
      found.add(Problem.of(Kind.NO_FENCE_DEVICE, WARNING, "", HealthReport.NO_FENCE_DEVICE));
    }
    if (report.cluster().maintenanceMode()) {
      String summary = "The cluster is in maintenance. It recovers no service";
      found.add(
          Problem.of(Kind.MAINTENANCE, NOTICE, "", summary)
              .with(Response.advising("", List.of(Remedies.END_OF_MAINTENANCE))));
    }
    changes(report.changes());
    report
        .pendingRevert()
        .map(revert ->
            Problem.of(
                Kind.ON_TRIAL,
                NOTICE,
                "",
                "The cluster undoes the last change in "
                    + Estimate.seconds(
                        Math.max(0, revert.deadline().getEpochSecond() - cluster.now()))
                    + ", unless these run then: "
                    + names(revert.services())))
        .ifPresent(found::add);
  }

  /**
   * Reports that the configuration accepts no changes. During a fencing, the report does not advise
   * how to force changes. Forcing would bypass the fencing, and could cause two primaries.
   */
  private void changes(ChangeStatus changes) {
    List<String> sentences = changes.sentences();
    if (!sentences.isEmpty()) {
      Optional<Response> fencing =
          found.stream()
              .filter(one -> one.kind() == Kind.UNCLEAN)
              .map(Problem::response)
              .filter(one -> one.reaction().isPresent())
              .findFirst();
      found.add(
          Problem.of(
                  Kind.CHANGES, WARNING, "", String.join(" ", sentences).replaceFirst("\\.$", ""))
              .with(fencing.isPresent() ? Response.NONE : wayOut(changes)));
    }
  }

  private void deviceTest(FenceDeviceTest test) {
    test.failure()
        .map(failure ->
            Problem.of(
                    Kind.DEVICE_TEST,
                    WARNING,
                    test.device(),
                    test.device() + " did not answer " + failure.node())
                .since(
                    Optional.of(Since.of(Instant.ofEpochSecond(failure.seconds()), cluster.now()))))
        .ifPresent(found::add);
  }

  private Optional<Problem> node(ClusterStatus.Node shown) {
    String name = shown.name();
    Node node = cluster.node(name);
    if (node == null || !hasStatus) {
      return Optional.empty();
    }
    Optional<Problem> problem =
        switch (shown.condition()) {
          case UNCLEAN -> Optional.of(unclean(node));
          case UNKNOWN -> Optional.empty();
          case OFFLINE -> offline(node);
          case STANDBY -> Optional.of(standby(node, shown.heldBack().isPresent()));
          case MAINTENANCE ->
              Optional.of(Problem.of(Kind.MAINTENANCE, NOTICE, name, name + " is in maintenance"))
                  .filter(_ -> !report.cluster().maintenanceMode());
          case ONLINE, PENDING ->
              shown
                  .fault()
                  .map(fault -> Problem.of(Kind.SICK, WARNING, name, name + " is sick: " + fault));
        };
    return problem.or(() ->
        Optional.of(Problem.of(Kind.LEAVING, NOTICE, name, name + " is being shut down"))
            .filter(_ -> node.online() && node.shutdown()));
  }

  /** An offline remote node gives no problem here, as its connection resource already has one. */
  private Optional<Problem> offline(Node node) {
    if (node.unclean() && node.isMember()) {
      return Optional.of(
          unclean(node).because(Optional.of("the cluster has not seen it since its start")));
    }
    return Optional.of(Problem.of(Kind.OFFLINE, WARNING, node.name(), node.name() + " is offline"))
        .filter(_ -> node.isMember());
  }

  private Problem unclean(Node node) {
    String name = node.name();
    return Problem.of(
            Kind.UNCLEAN,
            CRITICAL,
            name,
            name + " must be fenced before its services can start elsewhere")
        .because(node.fenceReasons().stream().findFirst().map(Node.FenceReason::text))
        .with(fencing(node));
  }

  private Response fencing(Node node) {
    String name = node.name();
    if (!cluster.canFence(node) || report.cluster().maintenanceMode()) {
      // Without quorum, advise no manual confirmation: the node may run in the other partition.
      return cluster.quorate() && !report.cluster().maintenanceMode() && !node.isGuest()
          ? confirmation("Switch", name)
          : Response.NONE;
    }
    FenceDeviceFinder equipment = new FenceDeviceFinder(cluster);
    return node.machine()
        .map(machine -> "the stop of " + machine.id())
        .or(() -> equipment.means(cluster, name, ImmutableSet.of()).map(ClusterProblems::words))
        .or(() ->
            equipment
                .watchdogWait(cluster, name)
                .map(wait -> "its watchdog, which takes " + Estimate.seconds(wait.toSeconds())))
        .map(means -> Response.reacting(name + " is being fenced by " + means, Optional.empty()))
        .orElseGet(() -> confirmation("Add a fence device for it. Or switch", name));
  }

  private static String words(ExpectedFenceDevices means) {
    String most = Estimate.seconds(Math.ceilDiv(means.delay().max().toMillis(), 1000));
    return String.join(" and ", means.devices())
        + (means.delay().max().isZero()
            ? ""
            : ", after a delay of " + (means.delay().isDrawn() ? "at most " : "") + most);
  }

  private Problem standby(Node node, boolean heldBack) {
    String name = node.name();
    if (heldBack) {
      return Problem.of(Kind.STANDBY, WARNING, name, name + " is held back after repeated fencing")
          .with(Response.advising("Repair it", List.of(Remedies.endOfStandby(name))));
    }
    if (node.standbyOnFail()) {
      return Problem.of(Kind.STANDBY, WARNING, name, name + " is in standby after a failure");
    }
    List<String> active =
        node.running().stream()
            .filter(one -> !Services.isFencing(one))
            .map(one -> one.outermost().id())
            .distinct()
            .toList();
    String rest = active.isEmpty() ? " and runs no service" : ", but still runs " + names(active);
    return Problem.of(Kind.STANDBY, NOTICE, name, name + " is in standby" + rest)
        .with(Response.advising("", List.of(Remedies.endOfStandby(name))));
  }

  private static String names(List<String> all) {
    return String.join(", ", all.stream().limit(MAX_NAMED).toList())
        + (all.size() > MAX_NAMED ? " and more" : "");
  }
}
