package io.systole.admin.rehearse;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.failover.Estimate;
import io.systole.admin.failover.Failover;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.history.RunningOperations;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.ActionCauseText;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Predicts for each working service whether it can fail over now, by simulating the loss of each
 * node. No simulation runs while the cluster is busy, since it would compete with a recovery.
 * {@code services} is then empty.
 */
public record FailoverPredictor(ImmutableList<Failover> services) {
  public static final FailoverPredictor NONE = new FailoverPredictor(ImmutableList.of());

  /** The largest cluster (resource count × node count) that a command simulates by itself. */
  private static final int MAX_OWN_WORK = 300;

  private static final Comparator<Failover> WORSE =
      Comparator.comparing((Failover one) -> !one.isPossible())
          .thenComparing(one -> one.outage().map(Estimate::millis).orElse(0L));

  /**
   * Returns the predicted failover of each service. A small cluster is simulated on each call. For
   * a large cluster, the CIB manager's cached prediction is used; without one, the list is empty.
   */
  public static FailoverPredictor ask(
      Session session, CibAccess access, ClusterState cluster, Element cib) throws AdminException {
    if (!isAtRest(cluster, cib)) {
      return NONE;
    }
    CibQuestion<FailoverPredictor> question = new Losses(EngineQuorumAndTimeouts.of(session));
    return (long) cluster.resources().size() * cluster.nodes().size() <= MAX_OWN_WORK
        ? access.ask(question, cib)
        : access.keptAnswer(question).orElse(NONE);
  }

  /** Simulates the loss of each node. The CIB must not be filtered by access lists. */
  public static FailoverPredictor of(
      Element cib, long nowEpochSeconds, EngineQuorumAndTimeouts surroundings) {
    SettledCluster stage = SettledCluster.asItIs(cib, nowEpochSeconds);
    ClusterState cluster = stage.cluster();
    if (!isAtRest(cluster, cib)) {
      return NONE;
    }
    Set<String> broken = brokenDevices(cluster);
    ClusterHealth health = new ClusterHealth(cluster);
    Map<Node, Loss> losses = new HashMap<>();
    return new FailoverPredictor(
        cluster.topLevel().stream()
            .filter(one -> !one.orphan() && !Services.isFencing(one) && !one.isConnection())
            .filter(one -> !health.isDisabled(one) && health.works(one))
            .flatMap(service ->
                places(cluster, health, service).stream()
                    .map(node -> host(node))
                    .distinct()
                    .map(node ->
                        losses
                            .computeIfAbsent(node, _ -> new Loss(stage, node, surroundings, broken))
                            .of(service))
                    .max(WORSE)
                    .stream())
            .collect(toImmutableList()));
  }

  public record Losses(EngineQuorumAndTimeouts surroundings)
      implements CibQuestion<FailoverPredictor> {
    @Override
    public Class<FailoverPredictor> result() {
      return FailoverPredictor.class;
    }

    @Override
    public FailoverPredictor answer(CibWithAclUser view) {
      Element cib = view.whole();
      return new FailoverPredictor(
          Failover.visible(of(cib, SavedCib.now(cib), surroundings).services(), view.visibility()));
    }
  }

  private static boolean isAtRest(ClusterState cluster, Element cib) {
    return !RunningOperations.any(cib)
        && cluster.nodes().stream().anyMatch(Node::online)
        && cluster.nodes().stream().noneMatch(node -> node.unclean() || node.pending());
  }

  private static ImmutableSet<String> brokenDevices(ClusterState cluster) {
    Stream<String> failed =
        cluster.failedOperations().stream()
            .map(one -> one.resource())
            .filter(one -> one.isFenceDevice() && ActivePrimitives.nodes(one.top()).isEmpty())
            .map(Resource::configId);
    return Stream.concat(
            failed,
            ClusterStatus.deviceTests(cluster).stream()
                .filter(FailoverPredictor::hasFailedLast)
                .map(test -> test.device()))
        .collect(toImmutableSet());
  }

  private static boolean hasFailedLast(FenceDeviceTest test) {
    return test.failure()
        .filter(failure -> test.success().stream().allMatch(ok -> ok.seconds() < failure.seconds()))
        .isPresent();
  }

  /** The nodes on which a service works; for a promotable one, the nodes of its primaries. */
  private static List<Node> places(ClusterState cluster, ClusterHealth health, Resource service) {
    List<InstanceHealth> primitives = health.primitives(service.id());
    boolean promotes = primitives.stream().anyMatch(one -> one.wantedPromoted() > 0);
    return primitives.stream()
        .flatMap(one -> one.instances().stream())
        .filter(one -> one.condition() == InstanceHealth.Condition.WORKS)
        .filter(one -> one.promoted() || !promotes)
        .flatMap(one -> Stream.ofNullable(cluster.node(one.node())))
        .map(node -> node.isReplica() ? host(node) : node)
        .distinct()
        .toList();
  }

  /** For a guest node, returns its host, since both fail together. Otherwise returns the node. */
  private static Node host(Node node) {
    return node.machine().flatMap(one -> one.status().running().stream().findFirst()).orElse(node);
  }

  private static final class Loss {
    private final SettledCluster stage;
    private final String node;
    private final Set<String> broken;
    private final FailureSimulation.Result result;
    private final ClusterState after;
    private final ClusterHealth health;
    private Optional<Plan> plan = Optional.empty();

    Loss(
        SettledCluster stage, Node lost, EngineQuorumAndTimeouts surroundings, Set<String> broken) {
      this.stage = stage;
      this.node = lost.name();
      this.broken = broken;
      FailureSimulation trial = new FailureSimulation(stage, stage.cluster(), surroundings);
      result =
          trial.inject(
              Stream.concat(
                      broken.stream().map(id -> new Failure(Failure.Kind.DEVICE_BROKEN, id)),
                      Stream.of(new Failure(Failure.Kind.NODE_LOST, node)))
                  .toList());
      after = trial.cluster();
      health = new ClusterHealth(after);
    }

    Failover of(Resource service) {
      String id = service.id();
      if (result.stopped().contains(id)) {
        return new Failover(
            id, node, ImmutableList.of(), Optional.empty(), Optional.of(obstacle(service)));
      }
      return new Failover(
          id,
          node,
          places(after, health, service).stream().map(Node::name).collect(toImmutableList()),
          Optional.of(result.estimates().getOrDefault(id, Estimate.NONE)),
          Optional.empty());
    }

    private String obstacle(Resource service) {
      if (after.nodes().stream().noneMatch(one -> one.isMember() && one.online())) {
        return "no other node is online";
      }
      if (ActivePrimitives.primitives(service).anyMatch(one -> !one.status().managed())) {
        return "the cluster does not manage it";
      }
      return result.causes().stream()
          .findFirst()
          .map(this::withDevices)
          .or(() -> fromPlan(service))
          .orElse("no other node can run it; see: systole why " + service.id());
    }

    private String withDevices(String cause) {
      List<String> failed =
          stage.timing().equipment().devices(node).stream().filter(broken::contains).toList();
      return !cause.equals(FailureSimulation.unfenced(node))
          ? cause
          : cause
              + (failed.isEmpty()
                  ? ", because no fence device has it as a target"
                  : ", because " + String.join(", ", failed) + " has failed");
    }

    private Optional<String> fromPlan(Resource service) {
      plan = plan.or(() -> Optional.of(LivePlan.ofHistories(after)));
      ActionCauseText causes =
          new ActionCauseText(plan.orElseThrow(), one -> !one.name().equals(node));
      return health.primitives(service.id()).stream()
          .filter(one -> one.wanted() > 0 && one.working() == 0)
          .findFirst()
          .flatMap(one -> causes.ofAbsence(one.resource()))
          .or(() ->
              causes.ofUnfitReplicas(service.id()).map("no replica can be promoted: "::concat));
    }
  }
}
