package io.systole.admin.progress;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.DutySection;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The operations that run now, and the planned operations that wait.
 *
 * @param duties the steps that a begun recovery still owes, whether they wait or not
 */
public record Progress(
    ImmutableList<RunningOperation> running,
    ImmutableList<WaitingAction> waiting,
    ImmutableList<OwedStep> duties) {
  public static final Progress NONE =
      new Progress(ImmutableList.of(), ImmutableList.of(), ImmutableList.of());

  /** The members without a controller. Empty if the session uses a file or another cluster. */
  public static List<String> missingControllers(Session session) throws AdminException {
    return session.redirection().isPresent() ? List.of() : session.cluster().missingControllers();
  }

  /** Finds the running and waiting operations that a CIB shows. */
  public static Progress of(Element cib, Origin origin, List<String> missingControllers) {
    ClusterState cluster =
        ClusterState.readPresent(InMemoryCibUpgrade.of(cib), SavedCib.now(cib), origin);
    return of(cib, cluster, RunningOperation.in(cib, cluster), missingControllers);
  }

  /**
   * Finds the waiting operations by computing a plan. The plan is skipped if no operation can be
   * waiting. It is also skipped if the CIB lacks {@code have-quorum}, as a plan depends on quorum.
   */
  public static Progress of(
      Element cib,
      ClusterState cluster,
      ImmutableList<RunningOperation> running,
      List<String> missingControllers) {
    OperationDelayReasons admission =
        new OperationDelayReasons(cluster, running, missingControllers);
    boolean fences =
        cluster.nodes().stream().anyMatch(node -> node.unclean() && cluster.canFence(node));
    boolean owes =
        cib.child("status")
            .filter(status ->
                DutySection.read(status).stream().anyMatch(one -> !one.grounds().isEmpty()))
            .isPresent();
    boolean waits =
        cib.has("have-quorum")
            && (!running.isEmpty() || fences || owes || admission.lacksController());
    List<WaitingAction> refused =
        cib.child("status").map(ClaimSection::refused).orElse(ImmutableList.of()).stream()
            .map(WaitingAction::of)
            .toList();
    if (!waits) {
      return new Progress(running, ImmutableList.copyOf(refused), ImmutableList.of());
    }
    Plan plan = PlanForecast.live(cib, cluster.now(), cluster.origin());
    return new Progress(
        running,
        ImmutableList.copyOf(
            Iterables.concat(refused, new WaitAnalyzer(plan, running, admission).all())),
        plan.preferences().duties().open().stream()
            .map(duty -> OwedStep.of(duty, plan.cluster()))
            .collect(toImmutableList()));
  }

  /** Only the operations and duties of these resources, their members, and their instances. */
  public Progress ofResources(List<Resource> resources) {
    Set<String> ids =
        resources.stream()
            .flatMap(ActivePrimitives::primitives)
            .map(Resource::configId)
            .collect(toImmutableSet());
    return part(
        one -> ids.contains(ActivePrimitives.configuredId(one.resource())),
        (resource, _) -> ids.contains(ActivePrimitives.configuredId(resource)));
  }

  /** Only the operations and duties that concern a node. */
  public Progress onNode(String name) {
    return part(one -> one.concerns(name), (_, node) -> node.equals(name));
  }

  /** The duties that are not already listed as waiting operations. */
  public List<OwedStep> otherDuties() {
    Set<OwedStep> listed =
        waiting.stream()
            .map(one -> new OwedStep(one.resource(), one.operation(), one.node()))
            .collect(toImmutableSet());
    return duties.stream().filter(one -> !listed.contains(one)).toList();
  }

  /** One sentence per operation, the running operations first. */
  public List<String> sentences() {
    return Streams.concat(
            running.stream().map(RunningOperation::sentence),
            waiting.stream().map(WaitingAction::sentence),
            otherDuties().stream().map(OwedStep::sentence))
        .map(sentence -> sentence + ".")
        .toList();
  }

  private Progress part(Predicate<RunningOperation> runs, BiPredicate<String, String> atPlace) {
    return new Progress(
        running.stream().filter(runs).collect(toImmutableList()),
        waiting.stream()
            .filter(one -> atPlace.test(one.resource(), one.node()))
            .collect(toImmutableList()),
        duties.stream()
            .filter(one -> atPlace.test(one.resource(), one.node()))
            .collect(toImmutableList()));
  }
}
