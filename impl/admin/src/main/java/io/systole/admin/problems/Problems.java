package io.systole.admin.problems;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.systole.admin.failover.Estimate;
import io.systole.admin.problems.Problem.Kind;
import io.systole.admin.problems.Problem.Response;
import io.systole.admin.problems.Problem.Severity;
import io.systole.admin.problems.Problem.Since;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.FailingFencing;
import io.systole.admin.status.FenceHistory;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the problems that a CIB shows, and amends that list with the reports of the daemons. */
public final class Problems {
  private static final Comparator<Problem> ORDER =
      Comparator.comparing(Problem::severity).thenComparing(Problem::kind);

  private Problems() {}

  /**
   * The problems that an unfiltered CIB shows, the most urgent first.
   *
   * @param present the cluster's state, with the running operations as pending
   */
  public static ImmutableList<Problem> of(Element cib, ClusterState present, StatusReport report) {
    return sorted(
        Streams.concat(
            new ClusterProblems(present, report).all(),
            new ServiceProblems(cib, present, report).all(),
            new FailurePolicyProblems(present).all()));
  }

  /** Adds facts that only the daemons know, such as the progress and failures of fencings. */
  public static ImmutableList<Problem> with(
      StatusReport report, DaemonStatus daemons, Instant now) {
    List<String> failing = daemons.failingFencings().stream().map(FailingFencing::node).toList();
    Stream<Problem> watchdogs =
        daemons.watchdogRefusals().stream()
            .map(one ->
                Problem.of(Kind.WATCHDOG, Severity.WARNING, "", one.targets() + ": " + one.reason())
                    .with(Response.advising(one.remedy(), List.of())));
    return sorted(
        Stream.of(
                report.problems().stream()
                    .filter(one -> one.kind() != Kind.UNCLEAN || !failing.contains(one.subject()))
                    .map(one -> amended(one, report, daemons, now)),
                daemons.failingFencings().stream().map(Problems::failing),
                watchdogs,
                daemons.unanswered().stream()
                    .map(text -> Problem.of(Kind.NO_ANSWER, Severity.WARNING, "", text)))
            .flatMap(all -> all));
  }

  /** Adds to each outage problem the time at which it began. {@code begun} is keyed by service. */
  public static ImmutableList<Problem> withBeginnings(
      List<Problem> problems, Map<String, Instant> begun, Instant now) {
    return problems.stream()
        .map(one ->
            one.kind() == Kind.DOWN && begun.containsKey(one.subject())
                ? one.since(
                    Optional.ofNullable(begun.get(one.subject()))
                        .map(time -> Since.of(time, now.getEpochSecond())))
                : one)
        .collect(toImmutableList());
  }

  private static Problem amended(
      Problem problem, StatusReport report, DaemonStatus daemons, Instant now) {
    Response response = problem.response();
    boolean fails = !daemons.failingFencings().isEmpty();
    return switch (problem.kind()) {
      case UNCLEAN ->
          problem.since(
              begin(
                      daemons.runningFencings().stream()
                          .filter(one -> one.target().equals(problem.subject())))
                  .map(time -> Since.of(time, now.getEpochSecond())));
      case CHANGES -> fails ? problem.with(ClusterProblems.wayOut(report.changes())) : problem;
      case DOWN ->
          problem.with(
              new Response(
                  response.reaction(),
                  response
                      .left()
                      .filter(time -> !fails || time.fencingMillis() == 0)
                      .flatMap(time -> rest(time, daemons, now)),
                  response.advice(),
                  response.remedies()));
      default -> problem;
    };
  }

  private static Problem failing(FailingFencing one) {
    String times = one.attempts() == 1 ? "once" : one.attempts() + " times";
    Response advice = ClusterProblems.confirmation("Repair its device. Or switch", one.node());
    return Problem.of(
            Kind.FENCING_FAILS,
            Severity.CRITICAL,
            one.node(),
            "Fencing of " + one.node() + " has failed " + times)
        .because(Optional.of(one.lastReason()).filter(text -> !text.isEmpty()))
        .with(
            new Response(
                Optional.of("the cluster tries again at growing intervals"),
                Optional.empty(),
                advice.advice(),
                advice.remedies()));
  }

  private static Optional<Estimate> rest(Estimate whole, DaemonStatus daemons, Instant now) {
    return begin(daemons.runningFencings().stream())
        .map(time -> whole.afterFencingFor(Duration.between(time, now)))
        .orElse(Optional.of(whole));
  }

  private static Optional<Instant> begin(Stream<FenceHistory.Fencing> fencings) {
    return fencings.flatMap(one -> one.started().stream()).min(Comparator.naturalOrder());
  }

  private static ImmutableList<Problem> sorted(Stream<Problem> problems) {
    return problems.sorted(ORDER).collect(toImmutableList());
  }
}
