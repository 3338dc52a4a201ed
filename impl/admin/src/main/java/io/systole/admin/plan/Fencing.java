package io.systole.admin.plan;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.InjectedChanges;
import io.systole.scheduler.simulate.NodeStateXmlValues;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A fencing that an administrator requests. The node goes down at once, even if the scheduler would
 * not allow that. The cluster then plans with the remaining nodes.
 *
 * @param action {@code reboot} or {@code off}
 * @param keepsQuorum whether the other nodes keep quorum. If empty, quorum is assumed for a
 *     majority of the CIB's nodes, or for one node in a two-node cluster
 */
public record Fencing(String node, String action, Optional<Boolean> keepsQuorum) {

  /** Whether the target is a cluster node, rather than a remote or guest node. */
  public boolean hitsMember(ClusterState cluster) {
    return Stream.ofNullable(cluster.node(node)).anyMatch(Node::isMember);
  }

  /** Previews this fencing by comparing its effects with the given plans, which have no fencing. */
  public PlanPreview preview(TransitionSequence without) {
    ClusterState before = without.plans().getFirst().cluster();
    List<Plan> after = TransitionSequence.of(struck(before), before.now(), before.origin()).plans();
    Set<Step> due = PlanPreview.steps(without.plans());
    List<Step> later = new ArrayList<>(PlanPreview.steps(after));
    List<Step> steps = new ArrayList<>();
    Node target = requireNonNull(before.node(node));
    steps.add(fence(target));
    for (Resource lost : target.running()) {
      Optional<Step> start =
          later.stream().filter(step -> restarts(step, lost) && !due.contains(step)).findFirst();
      start.ifPresent(later::remove);
      steps.add(ending(lost, target, start));
    }
    steps.addAll(later);
    return PlanPreview.of(without.plans(), after, ImmutableSet.copyOf(steps));
  }

  private Element struck(ClusterState before) {
    List<Node> members = before.nodes().stream().filter(Node::isMember).toList();
    List<String> online = members.stream().filter(Node::online).map(Node::name).toList();
    int needed = members.size() == 2 ? 1 : members.size() / 2 + 1;
    return SimulationUntilStable.inject(
            before,
            new InjectedChanges(
                online.contains(node) && !keepsQuorum.orElse(online.size() > needed) ? "0" : "",
                "",
                ImmutableList.of(new InjectedChanges.NodeChange(NodeStateXmlValues.DOWN, node)),
                ImmutableList.of(),
                ImmutableList.of()))
        .cib();
  }

  private Step fence(Node target) {
    return new Step(
        Step.Kind.FENCE,
        "",
        "",
        Optional.of(node),
        Optional.empty(),
        Role.UNKNOWN,
        Role.UNKNOWN,
        Optional.of(action),
        "termination was requested",
        false,
        target.online());
  }

  private static boolean restarts(Step step, Resource lost) {
    return step.kind() == Step.Kind.START
        && !step.blocked()
        && (lost.anonymousInstance()
            ? ActivePrimitives.configuredId(step.resource()).equals(lost.configId())
            : step.resource().equals(lost.id()));
  }

  private Step ending(Resource lost, Node target, Optional<Step> start) {
    return new Step(
        start.isPresent() ? Step.Kind.MOVE : Step.Kind.STOP,
        start.map(Step::resource).orElse(lost.id()),
        lost.uniqueInstance() ? lost.id() : lost.configId(),
        Optional.of(node),
        start.flatMap(Step::to),
        lost.status().role(),
        start.map(Step::nextRole).orElse(Role.STOPPED),
        Optional.empty(),
        start.isPresent() ? "" : node + " is fenced, and no other node takes it over",
        false,
        target.online() && Step.isService(lost));
  }
}
