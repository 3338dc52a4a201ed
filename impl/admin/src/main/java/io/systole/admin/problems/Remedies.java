package io.systole.admin.problems;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.problems.Problem.Remedy;
import io.systole.admin.problems.Problem.Response;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.cib.values.Values;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the commands that would bring a service back. Each is tried on a copy of the CIB. There is
 * no advice while the cluster is busy, or if it will bring the service back by itself.
 */
final class Remedies {
  static final Remedy END_OF_MAINTENANCE =
      new Remedy("set-options", "", "systole options unset maintenance-mode");

  /** If the cluster will solve a problem by itself within this time, no remedy is advised. */
  private static final Duration PATIENCE = Duration.ofHours(1);

  /** The most sets of commands to try, because each trial computes several plans. */
  private static final int MAX_TRIALS = 16;

  private static final String REPAIR = "Correct the cause";

  private final Element cib;
  private final ClusterState cluster;
  private final StatusReport report;
  private final Supplier<List<Candidate>> candidates = Suppliers.memoize(this::candidates);
  private final Supplier<ClusterHealth> later;
  private final Map<List<Candidate>, Optional<ClusterHealth>> trials = new HashMap<>();

  private record Candidate(Remedy remedy, Action<?> action) {}

  Remedies(Element cib, ClusterState cluster, StatusReport report) {
    this.cib = cib;
    this.cluster = cluster;
    this.report = report;
    later = Suppliers.memoize(() -> atRest(cib, cluster.now() + PATIENCE.toSeconds()));
  }

  static Remedy endOfStandby(String node) {
    return new Remedy("unstandby", node, "systole node unstandby " + node);
  }

  /** Advises commands for a service's problem. Call it only if no planned step would help. */
  Response of(Resource service) {
    if (isBusy()) {
      return Response.NONE;
    }
    if (helps(later.get(), service)) {
      return Response.reacting("the cluster goes on by itself within an hour", Optional.empty());
    }
    List<Candidate> needed = new ArrayList<>(candidates.get());
    if (!helps(needed, service)) {
      return Response.NONE;
    }
    for (Candidate one : candidates.get().reversed()) {
      List<Candidate> fewer = needed.stream().filter(other -> !other.equals(one)).toList();
      if (helps(fewer, service)) {
        needed.remove(one);
      }
    }
    List<Remedy> remedies = needed.stream().map(Candidate::remedy).toList();
    return Response.advising(
        remedies.stream().anyMatch(one -> one.action().equals("cleanup")) ? REPAIR : "", remedies);
  }

  /** The advice for a resource that works again, but still has a recorded failure. */
  Response afterFailure(Resource failed) {
    if (failed.status().ignoresFailure()) {
      return Response.reacting("on-fail=ignore keeps the cluster from acting", Optional.empty());
    }
    return isBusy() || failed.failureTimeoutSeconds() > 0
        ? Response.NONE
        : Response.advising(REPAIR, List.of(onResource("cleanup", failed.outermost().id())));
  }

  private boolean isBusy() {
    return !report.progress().running().isEmpty()
        || cluster.nodes().stream().anyMatch(node -> node.unclean() || node.pending())
        || !TemporaryChanges.byCommand(cib).isEmpty();
  }

  private boolean helps(List<Candidate> commands, Resource service) {
    return !commands.isEmpty()
        && (trials.containsKey(commands) || trials.size() < MAX_TRIALS)
        && trials
            .computeIfAbsent(ImmutableList.copyOf(commands), this::tried)
            .filter(health -> helps(health, service))
            .isPresent();
  }

  /**
   * Whether a service is healthier in the simulated state than now. A simulation runs no agents, so
   * no instance gets a promotion score. Therefore a promotable clone counts as healthier once it
   * starts, even without a primary.
   */
  private boolean helps(ClusterHealth then, Resource service) {
    ClusterHealth now = new ClusterHealth(cluster);
    HealthState state = then.state(service.id());
    return (state.compareTo(now.state(service.id())) > 0 && state != HealthState.STOPPED)
        || (service.promotable() && !isActive(now, service) && isActive(then, service));
  }

  private static boolean isActive(ClusterHealth health, Resource service) {
    return health.primitives(service.id()).stream()
        .mapToInt(InstanceHealth::working)
        .allMatch(count -> count > 0);
  }

  private Optional<ClusterHealth> tried(List<Candidate> commands) {
    try {
      Element edited = cib;
      for (Candidate one : commands) {
        edited = Changes.onCopy(edited, one.action());
      }
      return Optional.of(atRest(edited, cluster.now()));
    } catch (AdminException e) {
      return Optional.empty();
    }
  }

  private static ClusterHealth atRest(Element cib, long now) {
    ClusterState first = ClusterState.read(InMemoryCibUpgrade.of(cib), now, Origin.LIVE);
    return new ClusterHealth(
        SimulationUntilStable.from(first, new SimulationUntilStable.Faultless()).cluster());
  }

  /** The commands that clean up failures or end bans, standby and maintenance, safest first. */
  private List<Candidate> candidates() {
    Stream<Candidate> cleanups =
        cluster.failedOperations().stream()
            .map(one -> one.resource().outermost().id())
            .distinct()
            .map(id ->
                new Candidate(
                    onResource("cleanup", id), ResourceFailureCleanup.of(id, Optional.empty())));
    Stream<Candidate> bans =
        report.bans().stream()
            .filter(ban -> ban.constraint().startsWith("cli-ban-"))
            .map(ban -> ban.resource())
            .distinct()
            .map(id -> new Candidate(onResource("clear", id), BasicResourceActions.clear(id)));
    Stream<Candidate> standbys =
        cluster.nodes().stream()
            .filter(node -> node.online() && node.standby() && !node.standbyOnFail())
            .map(Node::name)
            .map(node ->
                new Candidate(
                    endOfStandby(node), NodeActions.set(node, NodeActions.STANDBY, false)));
    Stream<Candidate> readies =
        cluster.nodes().stream()
            .filter(node ->
                node.online() && Values.isTrue(node.attribute(NodeActions.MAINTENANCE).orElse("")))
            .map(Node::name)
            .map(node ->
                new Candidate(
                    new Remedy("ready", node, "systole node ready " + node),
                    NodeActions.set(node, NodeActions.MAINTENANCE, false)));
    Stream<Candidate> maintenance =
        Stream.of(
                new Candidate(
                    END_OF_MAINTENANCE,
                    new SetOptions(
                        SetOptions.Scope.CLUSTER, ImmutableMap.of("maintenance-mode", ""), false)))
            .filter(_ -> report.cluster().maintenanceMode())
            // Advise ending maintenance only if all nodes are online. A node that stopped during
            // the maintenance may still run resources, and would be fenced.
            .filter(_ -> cluster.nodes().stream().allMatch(one -> one.online() || !one.isMember()));
    return Stream.of(cleanups, bans, standbys, readies, maintenance).flatMap(all -> all).toList();
  }

  static Remedy onResource(String action, String id) {
    return new Remedy(action, id, "systole resource " + action + " " + id);
  }
}
