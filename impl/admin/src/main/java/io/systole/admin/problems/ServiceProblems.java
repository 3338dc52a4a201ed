package io.systole.admin.problems;

import static io.systole.admin.problems.Problem.Severity.CRITICAL;
import static io.systole.admin.problems.Problem.Severity.NOTICE;
import static io.systole.admin.problems.Problem.Severity.WARNING;

import com.google.common.base.Ascii;
import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.failover.DowntimeEstimator;
import io.systole.admin.failover.Estimate;
import io.systole.admin.failover.ExpectedDurations;
import io.systole.admin.plan.Step;
import io.systole.admin.problems.Problem.Kind;
import io.systole.admin.problems.Problem.Response;
import io.systole.admin.problems.Problem.Since;
import io.systole.admin.progress.Progress;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.status.ClusterStatus.Failure;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.admin.status.ServiceStates.State;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.Plan;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.ClusterState.FailedOperation;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.why.ActionCauseText;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the problems of the services. No plan is computed for a healthy cluster. */
final class ServiceProblems {
  private final ClusterState cluster;
  private final StatusReport report;
  private final Function<FailedOperation, Failure> reader;
  private final Supplier<Plan> plan;
  private final Supplier<ActionCauseText> causes;
  private final Supplier<ImmutableListMultimap<String, Step>> steps;
  private final Supplier<DowntimeEstimator> recovery;
  private final Supplier<ExpectedDurations> timing;
  private final Remedies remedies;

  private final ImmutableListMultimap<String, FailedOperation> failures;

  ServiceProblems(Element cib, ClusterState cluster, StatusReport report) {
    this.cluster = cluster;
    this.reader = Failure.reader(cluster);
    this.report = report;
    plan = Suppliers.memoize(() -> PlanForecast.plan(cib, cluster.now(), Origin.LIVE));
    causes = Suppliers.memoize(() -> new ActionCauseText(plan.get()));
    steps =
        Suppliers.memoize(() ->
            Multimaps.index(
                Step.explained(plan.get()),
                step ->
                    Optional.ofNullable(plan.get().cluster().resource(step.resource()))
                        .map(one -> one.outermost().id())
                        .orElse("")));
    recovery = Suppliers.memoize(() -> recovery(cib));
    timing = Suppliers.memoize(() -> new ExpectedDurations(cluster));
    remedies = new Remedies(cib, cluster, report);
    failures =
        Multimaps.index(
            cluster.failedOperations().stream()
                .sorted(Comparator.comparingLong(one -> -one.entry().changed()))
                .toList(),
            one ->
                Objects.requireNonNullElse(one.resource().container(), one.resource())
                    .outermost()
                    .id());
  }

  Stream<Problem> all() {
    List<InstanceHealth> deviating =
        report.health().primitives().stream().filter(one -> one.state().deviates()).toList();
    if (deviating.isEmpty()
        && failures.isEmpty()
        && cluster.resources().stream().allMatch(this::isPlain)) {
      return Stream.empty();
    }
    ServiceStates states =
        deviating.isEmpty() ? ServiceStates.atRest(cluster) : ServiceStates.of(cluster, plan.get());
    Stream<Problem> deleted =
        deviating.stream()
            .filter(one ->
                Optional.ofNullable(cluster.resource(one.service())).stream()
                    .allMatch(Resource::orphan))
            .map(one -> Problem.of(Kind.DEGRADED, WARNING, one.service(), one.sentence()));
    return Stream.concat(
        states.services().stream().filter(one -> one.state() != State.UNKNOWN).flatMap(this::of),
        deleted);
  }

  private boolean isPlain(Resource resource) {
    return resource.status().managed() && !mayLackReplica(resource);
  }

  private Stream<Problem> of(Service service) {
    Resource top = Objects.requireNonNull(cluster.resource(service.id()));
    Optional<String> runbook =
        Stream.concat(Stream.of(top), ActivePrimitives.primitives(top))
            .flatMap(one -> one.meta(ResourceOption.RUNBOOK.word()).stream())
            .filter(text -> !text.isBlank())
            .findFirst();
    return Stream.of(condition(service, top), unfitReplicas(service, top), unmanaged(top))
        .flatMap(all -> all)
        .map(one -> one.withRunbook(runbook));
  }

  private Stream<Problem> condition(Service service, Resource top) {
    String id = service.id();
    Problem.Severity alarm = service.fenceDevice() ? WARNING : CRITICAL;
    if (service.state() == State.DOWN || service.state() == State.STARTING) {
      return Stream.of(
          Problem.of(Kind.DOWN, alarm, id, id + " is down")
              .since(crash(top).flatMap(this::since))
              .because(cause(service, top))
              .with(response(service, top)));
    }
    List<InstanceHealth> deviations = service.deviations();
    if (service.state() == State.NO_TICKET) {
      return deviations.stream()
          .limit(1)
          .map(one -> Problem.of(Kind.NO_TICKET, WARNING, id, one.sentence()));
    }
    if (!deviations.isEmpty()) {
      InstanceHealth worst = deviations.getFirst();
      boolean twice = worst.state() == HealthState.TOO_MANY;
      return Stream.of(
          Problem.of(
                  twice ? Kind.TOO_MANY : Kind.DEGRADED,
                  twice ? alarm : WARNING,
                  id,
                  worst.sentence())
              .since(crash(top).flatMap(this::since))
              .because(cause(service, top))
              .with(response(service, top)));
    }
    return failures.get(id).stream()
        .limit(1)
        .map(one ->
            Problem.of(Kind.FAILURE, WARNING, id, id + ": " + words(one, top))
                .since(since(one))
                .with(remedies.afterFailure(one.resource())));
  }

  /** The failed monitor that began a service's outage; empty if the resource has recovered. */
  private Optional<FailedOperation> crash(Resource top) {
    return present(top).filter(one -> one.entry().intervalMillis() > 0);
  }

  /** The service's newest failure that still keeps an instance down, or banned from its node. */
  private Optional<FailedOperation> present(Resource top) {
    return failures.get(top.id()).stream()
        .filter(one ->
            one.resource().status().failed()
                || (one.resource().migrationThreshold() > 0
                    && cluster.failCounts().effective(one.resource(), one.node())
                        >= one.resource().migrationThreshold()))
        .findFirst()
        .filter(one -> one.resource().status().failed() || one.entry().intervalMillis() == 0);
  }

  private Optional<Since> since(FailedOperation failed) {
    return reader.apply(failed).time().map(time -> Since.of(time, cluster.now()));
  }

  private Optional<String> cause(Service service, Resource top) {
    List<InstanceHealth> missing = service.deviations();
    return missing.stream()
        .flatMap(one -> one.instances().stream())
        .filter(one -> one.condition() == InstanceHealth.Condition.LOST)
        .findFirst()
        .map(one -> one.node() + " is lost")
        .or(() -> present(top).map(one -> words(one, top)))
        .or(() ->
            cluster.nodes().stream()
                .filter(node ->
                    !node.online() && ActivePrimitives.primitives(top).anyMatch(node::claims))
                .findFirst()
                .map(node -> node.name() + " is offline, and may still run it"))
        .or(() ->
            missing.stream()
                .filter(one -> one.working() == 0 && one.wanted() > 0)
                .findFirst()
                .flatMap(one -> causes.get().ofAbsence(one.resource())))
        .or(() ->
            steps.get().get(top.id()).stream()
                .filter(step -> step.blocked() && !step.reason().isEmpty())
                .findFirst()
                .map(Step::reason))
        .or(() ->
            Optional.of("the cluster does not manage it")
                .filter(
                    _ -> ActivePrimitives.primitives(top).anyMatch(one -> !one.status().managed())))
        .or(() -> failures.get(top.id()).stream().findFirst().map(one -> words(one, top)))
        .or(() ->
            causes
                .get()
                .ofUnfitReplicas(top.id())
                .filter(_ -> !service.works())
                .map("no instance can be promoted: "::concat));
  }

  private Response response(Service service, Resource top) {
    Progress own = report.progress().ofResources(List.of(top));
    return own.running().stream()
        .map(RunningOperation::sentence)
        .findFirst()
        .or(() -> own.waiting().stream().map(one -> lowered(one.sentence())).findFirst())
        .or(() ->
            steps.get().get(top.id()).stream()
                .filter(step -> !step.blocked())
                .findFirst()
                .map(step -> "the cluster is about to " + lowered(step.sentence())))
        .map(reaction ->
            Response.reacting(reaction, service.works() ? Optional.empty() : timeLeft(top, own)))
        .orElseGet(() -> remedies.of(top));
  }

  /**
   * Estimates the time until a service works; empty if one of its running operations is overdue. If
   * all its operations still wait, any overdue operation in the cluster makes the result empty.
   */
  private Optional<Estimate> timeLeft(Resource top, Progress own) {
    List<RunningOperation> awaited =
        own.running().isEmpty() && !own.waiting().isEmpty()
            ? report.progress().running()
            : own.running();
    return awaited.stream().anyMatch(one -> timing.get().isOverdue(one))
        ? Optional.empty()
        : recovery.get().untilBack(top, 0);
  }

  /** Simulates the rest of the recovery. Running operations take only their remaining time. */
  private DowntimeEstimator recovery(Element cib) {
    ClusterState rest =
        ClusterState.read(
            RunningOperations.removed(InMemoryCibUpgrade.of(cib)), cluster.now(), Origin.LIVE);
    return new DowntimeEstimator(
        rest,
        SimulationUntilStable.from(rest, new ExpectedDurations(rest, report.progress().running()))
            .steps());
  }

  private Stream<Problem> unfitReplicas(Service service, Resource top) {
    if (!service.works() || ActivePrimitives.primitives(top).noneMatch(this::mayLackReplica)) {
      return Stream.empty();
    }
    return causes.get().ofUnfitReplicas(top.id()).stream()
        .map(reason ->
            Problem.of(
                    Kind.NO_FAILOVER,
                    WARNING,
                    top.id(),
                    "No replica of " + top.id() + " can be promoted now")
                .because(Optional.of(reason)));
  }

  /**
   * Whether this unpromoted instance might be unable to take over from the primary. This quick
   * check needs no plan. It is true if the instance has no positive promotion score, or if any
   * constraint bans a promoted role.
   */
  private boolean mayLackReplica(Resource instance) {
    if (!instance.isPrimitive()
        || !instance.top().promotable()
        || instance.status().running().isEmpty()
        || instance.status().role() == Role.PROMOTED) {
      return false;
    }
    return report.bans().stream().anyMatch(ban -> ban.promoted())
        || instance.status().running().stream()
            .anyMatch(node ->
                node.attribute("master-" + instance.configId())
                    .filter(score -> score.matches("\\+?([1-9]\\d*|INFINITY)"))
                    .isEmpty());
  }

  private Stream<Problem> unmanaged(Resource top) {
    return Stream.of(
            Problem.of(
                Kind.UNMANAGED, NOTICE, top.id(), "The cluster does not recover " + top.id()))
        .filter(_ ->
            !report.cluster().maintenanceMode()
                && !report.health().lacksFenceDevice()
                && ActivePrimitives.primitives(top).anyMatch(one -> !one.status().managed()));
  }

  private static String lowered(String sentence) {
    return Ascii.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
  }

  private String words(FailedOperation failed, Resource top) {
    Failure failure = reader.apply(failed);
    return (failure.resource().equals(top.id()) ? "its " : failure.resource() + "'s ")
        + failure.words();
  }
}
