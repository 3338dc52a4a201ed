package io.systole.daemons.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Cib;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotKind;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Change;
import io.systole.scheduler.simulate.PlainLanguageSummary;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores the scheduler's input as a snapshot whenever the DC's plan contains actions. */
public final class PlanInputRecorder implements AutoCloseable {

  private final RoleContext context;
  private final SnapshotWriter writer;

  /** Detects a repeated plan, which is not stored again. Only the writer's thread uses this. */
  private List<Digest> last = List.of();

  public PlanInputRecorder(RoleContext context) {
    this.context = context;
    this.writer = new SnapshotWriter(context);
  }

  /**
   * Stores a plan's input if the plan runs an operation, fences or cleans up. Call it on the
   * planning thread. Never blocks.
   *
   * @param graph the transition graph as it was sent to the controller
   */
  public void planned(Cib input, Plan live, Element graph, Instant time) {
    if (live.graph().synapses().stream().noneMatch(one -> LedgerXmlNames.isWork(one.action()))) {
      return;
    }
    ClusterState cluster = live.cluster();
    long now = cluster.now();
    ImmutableList<Snapshot.Decision> decisions = decisions(live);
    ImmutableList<Snapshot.FailureAge> ages =
        cluster.failureAges().all().stream()
            .map(one -> new Snapshot.FailureAge(one.nodeId(), one.dateSeconds(), one.ageSeconds()))
            .collect(toImmutableList());
    writer.offer(
        series(cluster),
        time.toEpochMilli(),
        input,
        () -> {
          List<Digest> before = last;
          last = List.of(input.digest(), graph.digest());
          var planned = new SnapshotSummaries.Planned(graph.digest().toString(), decisions, ages);
          return last.equals(before)
              ? Optional.empty()
              : Optional.of(SnapshotSummaries.of(input, now, context.node().value(), planned));
        });
  }

  @Override
  public void close() {
    writer.close();
  }

  private static SnapshotKind series(ClusterState cluster) {
    List<Node> unclean = cluster.nodes().stream().filter(Node::unclean).toList();
    List<Resource> primitives = cluster.resources().stream().filter(Resource::isPrimitive).toList();
    if (primitives.stream().anyMatch(PlanInputRecorder::needsPerson)
        || (cluster.options().fencing() && !unclean.stream().allMatch(cluster::canFence))) {
      return SnapshotKind.ERROR;
    }
    return !unclean.isEmpty() || primitives.stream().anyMatch(one -> one.status().failed())
        ? SnapshotKind.WARNING
        : SnapshotKind.INPUT;
  }

  private static boolean needsPerson(Resource primitive) {
    return (primitive.status().failed() && primitive.status().blocked())
        || (primitive.status().running().size() > 1
            && primitive.status().partialMigrationTarget() == null);
  }

  private static ImmutableList<Snapshot.Decision> decisions(Plan plan) {
    return PlainLanguageSummary.of(plan).stream()
        .flatMap(change -> decision(plan.cluster(), change).stream())
        .collect(toImmutableList());
  }

  private static Optional<Snapshot.Decision> decision(ClusterState cluster, Change change) {
    String text = PlanDifference.line(change);
    return switch (change) {
      case Change.OfNode one -> {
        // Do not index an unfencing under the node's name. A search by that name should find the
        // node's fencing, and not the unfencing that follows.
        ImmutableList<String> subjects =
            one.action().equals("on") ? ImmutableList.of() : ImmutableList.of(one.node());
        yield Optional.of(new Snapshot.Decision(text, subjects, Snapshot.Decision.FENCED));
      }
      case Change.OfResource one when one.blocked() -> Optional.empty();
      case Change.OfResource one -> {
        Resource resource = cluster.resource(one.resource());
        String id = resource == null ? one.resource() : resource.configId();
        boolean stays = one.from().equals(one.to()) && one.role() == one.nextRole();
        String goal = id + " " + one.nextRole().text() + " " + one.to();
        ImmutableList<String> subjects =
            resource == null ? ImmutableList.of(id) : withParents(resource);
        yield Optional.of(new Snapshot.Decision(text, subjects, stays ? "" : goal));
      }
    };
  }

  private static ImmutableList<String> withParents(Resource resource) {
    ImmutableSet.Builder<String> ids = ImmutableSet.builder();
    for (Resource one = resource; one != null; one = one.parent()) {
      Stream.of(one.id(), one.configId()).forEach(ids::add);
    }
    return ids.build().asList();
  }
}
