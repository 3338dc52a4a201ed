package io.systole.scheduler.assignment;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Assigns resources to nodes, each after the resources that it depends on. */
final class Assigner {

  /** At this depth, dependencies are assigned iteratively, so that the stack cannot overflow. */
  private static final int DEEPEST = 100;

  private final ClusterState cluster;
  private final AssignmentBuilder assignment;
  private final NodeRanking order;
  private final Colocations colocations;
  private final ColocationScores colocationScores;
  private final ColocationApplier effect;
  private final CloneAssigner clones;
  private final BundleAssigner bundles;
  private final UtilizationRule utilization;
  private final RecoveryPlacementRule owed;
  private int depth;

  Assigner(ClusterState cluster, Preferences preferences, Set<Resource> admitted, boolean traced) {
    this.cluster = cluster;
    this.assignment = new AssignmentBuilder(cluster, preferences, traced);
    assignment.closeHeldNodes(admitted);
    this.owed = new RecoveryPlacementRule(assignment);
    this.order = new NodeRanking(assignment);
    this.colocations = new Colocations(preferences);
    this.colocationScores = new ColocationScores(assignment, colocations);
    PartnerInstanceFinder instances = new PartnerInstanceFinder(assignment, order);
    this.effect = new ColocationApplier(assignment, instances);
    this.utilization = new UtilizationRule(assignment, colocations);
    InstanceRanking instanceOrder = new InstanceRanking(assignment, colocations, colocationScores);
    InstanceSpreader spreading = new InstanceSpreader(assignment, this);
    CloneAssigner.ColocationInputs colocation =
        new CloneAssigner.ColocationInputs(colocations, colocationScores, effect);
    this.clones = new CloneAssigner(assignment, this, spreading, instanceOrder, colocation);
    this.bundles = new BundleAssigner(assignment, this, spreading, instanceOrder, effect);
  }

  Assignment assign() {
    List<Resource> sequence = cluster.topLevel();
    if (assignment.capacity.counts()) {
      sequence = new AssignmentSequence(assignment, order, colocationScores).sorted(sequence);
    }
    for (Resource resource : sequence) {
      if (resource.isConnection()) {
        assign(resource, resource.status().partialMigrationTarget(), true);
      }
    }
    for (Resource resource : sequence) {
      if (!resource.isConnection()) {
        assign(resource, null, true);
      }
    }
    owed.limit();
    return new Assignment(assignment, sequence);
  }

  @Nullable Node assign(Resource resource, @Nullable Node prefer, boolean stopIfNone) {
    depth++;
    if (depth % DEEPEST == 0) {
      colocations
          .primariesFirst(resource, this::isWaiting)
          .forEach(first -> assign(first, null, true));
    }
    Node node = assignByKind(resource, prefer, stopIfNone);
    depth--;
    return node;
  }

  private boolean isWaiting(Resource resource) {
    return assignment.provisional(resource) && !assignment.assigning[resource.index()];
  }

  private @Nullable Node assignByKind(
      Resource resource, @Nullable Node prefer, boolean stopIfNone) {
    return switch (resource.kind()) {
      case PRIMITIVE -> assignPrimitive(resource, prefer, stopIfNone);
      case GROUP -> assignGroup(resource, prefer, stopIfNone);
      case CLONE -> {
        Node node = clones.assign(resource, prefer, stopIfNone);
        owed.noteRoles(resource);
        yield node;
      }
      case BUNDLE -> bundles.assign(resource, prefer, stopIfNone);
    };
  }

  private @Nullable Node assignGroup(Resource group, @Nullable Node prefer, boolean stopIfNone) {
    int index = group.index();
    if (!assignment.provisional(group)) {
      return assignment.location(group);
    }
    if (assignment.assigning[index]) {
      return null;
    }
    if (group.children().isEmpty()) {
      assignment.provisional[index] = false;
      return null;
    }
    assignment.assigning[index] = true;
    Resource first = group.children().getFirst();
    assignment.role[index] = assignment.role[first.index()];
    assignment.show(group);
    Node found = null;
    for (Resource member : group.children()) {
      Node node = assign(member, prefer, stopIfNone);
      found = found == null ? node : found;
    }
    assignment.nextRole[index] = assignment.nextRole(first);
    assignment.assigning[index] = false;
    assignment.provisional[index] = false;
    return found;
  }

  private @Nullable Node assignPrimitive(
      Resource resource, @Nullable Node prefer, boolean stopIfNone) {
    int index = resource.index();
    Resource parent = resource.parent();
    if (parent != null && !assignment.assigning[parent.index()]) {
      assign(parent, prefer, stopIfNone);
    }
    if (!assignment.provisional(resource)) {
      return assignment.assigned[index];
    }
    if (assignment.assigning[index]) {
      return null;
    }
    assignment.assigning[index] = true;
    Optional<Node> goal = owed.openGoal(resource);
    applyColocations(resource, true);
    applyColocations(resource, false);
    goal.ifPresent(node -> owed.keepOpen(resource, node));
    limitRole(resource);
    assignment.show(resource);
    if (cluster.options().fencing() && !cluster.hasFenceDevice()) {
      assignment.managed[index] = false;
    }
    if (!assignment.managed(resource)) {
      assignment.nextRole[index] = assignment.role[index];
      assignment.assign(resource, placeOfUnmanaged(resource), true, stopIfNone);
    } else if (cluster.options().is(ClusterOption.STOP_ALL_RESOURCES)
        || assignment.preferences.duties().ends(resource)) {
      assignment.assign(resource, null, true, stopIfNone);
    } else {
      giveBest(resource, prefer, stopIfNone);
    }
    owed.notePlace(resource);
    if (resource.isConnection()) {
      settleRemoteNode(resource);
    }
    assignment.assigning[index] = false;
    return assignment.assigned[index];
  }

  /** Marks a remote node as available or not, depending on whether its connection will run. */
  private void settleRemoteNode(Resource connection) {
    Node remote = cluster.node(connection.id());
    // An unmanaged connection is never started, so return early and leave its node offline.
    // Otherwise the plan would probe that remote node, and the probes would fail.
    boolean frozen = !assignment.managed(connection) && !connection.status().isHeld();
    if (remote == null || (cluster.isForLivePlan() && frozen && !remote.online())) {
      return;
    }
    boolean connects =
        assignment.assigned[connection.index()] != null
            && assignment.nextRole(connection) != Role.STOPPED;
    assignment.conditions =
        connects
            ? assignment.conditions.connected(remote)
            : assignment.conditions.disconnected(remote);
    // Assign nothing to a remote node whose last connection attempt failed. Otherwise each new
    // attempt would move resources to that node, where they stay stopped until the attempt times
    // out.
    if (cluster.isForLivePlan() && remote.isSilent()) {
      assignment.conditions = assignment.conditions.disconnected(remote);
    }
  }

  private void applyColocations(Resource resource, boolean mandatory) {
    for (Colocation colocation : colocations.thisWith(resource)) {
      if (colocation.mandatory() == mandatory) {
        follow(colocation, resource);
      }
    }
    for (Colocation colocation : colocations.withThis(resource)) {
      if (colocation.mandatory() == mandatory) {
        Scores seen = assignment.snapshot(resource);
        colocationScores.addDependent(colocation, resource);
        assignment.recordChange(
            resource,
            seen,
            colocation.id(),
            "preference of " + colocation.dependent().id() + ", which depends on it");
      }
    }
  }

  private void follow(Colocation colocation, Resource resource) {
    int score = colocation.score();
    boolean revocable =
        colocation.dependentRole() == Role.PROMOTED || (score < 0 && score > -Score.INFINITY);
    Scores before = revocable ? assignment.scores(resource).copy() : null;
    if (assignment.provisional(colocation.primary())) {
      assign(colocation.primary(), null, true);
    }
    Scores seen = assignment.snapshot(resource);
    effect.apply(colocation, resource, colocation.primary());
    if (before != null && !assignment.anyAvailable(assignment.scores(resource))) {
      assignment.scores(resource, before);
    }
    if (seen != null) {
      assignment.recordChange(resource, seen, colocation.id(), with(colocation));
    }
  }

  private String with(Colocation colocation) {
    Resource primary = colocation.primary();
    Node place = assignment.location(primary);
    String where = place == null ? ", which runs nowhere" : ", which is on " + place.name();
    return (colocation.score() < 0 ? "away from " : "together with ") + primary.id() + where;
  }

  private void limitRole(Resource resource) {
    int index = resource.index();
    Role next = assignment.nextRole(resource);
    if (next == Role.STOPPED) {
      Scores seen = assignment.snapshot(resource);
      assignment.banEverywhere(resource);
      assignment.recordChange(resource, seen, "", "it has to stay stopped");
    } else if (next.compareTo(assignment.role[index]) > 0
        && !cluster.quorate()
        && !assignment.preferences.duties().isOwedMore(resource)
        && cluster.noQuorumPolicy() == Options.NoQuorumPolicy.FREEZE) {
      assignment.nextRole[index] = assignment.role[index];
    }
  }

  private void giveBest(Resource resource, @Nullable Node wanted, boolean stopIfNone) {
    Scores seen = assignment.snapshot(resource);
    Node roomiest = utilization.banWhereTooSmall(resource);
    assignment.recordChange(resource, seen, "", "its utilization exceeds the free capacity there");
    Node prefer = wanted == null ? roomiest : wanted;
    if (!assignment.provisional(resource)) {
      return;
    }
    Scores table = assignment.scores(resource);
    Node best = order.best(table, AssignmentBuilder.current(resource));
    Node chosen = null;
    if (best != null) {
      boolean preferable =
          prefer != null
              && table.has(prefer.index())
              && table.get(prefer.index()) >= table.get(best.index())
              && table.get(prefer.index()) >= 0
              && assignment.available(prefer)
              && prefer.held() == best.held();
      Node natural = preferable ? prefer : settle(resource, table, best);
      chosen =
          assignment
              .preferences
              .duties()
              .goal(resource)
              .filter(goal -> table.has(goal.index()) && table.get(goal.index()) >= 0)
              .filter(assignment::available)
              .orElse(natural);
    }
    // A bundle's resource can run only in its container. Force that assignment even if the
    // container is unavailable, so that the resource stops together with the container.
    boolean forced = resource.inReplica() && (chosen == null || table.get(chosen.index()) >= 0);
    assignment.assign(resource, chosen, forced, stopIfNone);
  }

  private Node settle(Resource resource, Scores table, Node best) {
    Resource parent = resource.parent();
    boolean uniqueInstance = parent != null && parent.isClone() && parent.unique();
    Node running =
        resource.status().running().isEmpty() ? null : AssignmentBuilder.current(resource);
    // A tie at score 0 normally goes to the node with fewer resources. During a recovery, those
    // numbers are only temporary. So the resource then stays on its node on any tie.
    boolean recovering = assignment.preferences.duties().bindAny();
    boolean stays =
        (recovering ? table.get(best.index()) >= 0 : !uniqueInstance && table.get(best.index()) > 0)
            && assignment.available(best)
            && running != null
            && table.has(running.index())
            && table.get(running.index()) == table.get(best.index())
            && assignment.available(running)
            && running.held() == best.held();
    return stays && running != null ? running : best;
  }

  /**
   * Returns the node of an unmanaged resource. If the resource runs on several nodes, a live plan
   * prefers a node that is not unclean. The order of the status entries must not decide.
   */
  private @Nullable Node placeOfUnmanaged(Resource resource) {
    return cluster.isForLivePlan() && resource.status().running().size() > 1
        ? Collections.min(
            resource.status().running(),
            Comparator.comparing(Node::unclean).thenComparingInt(Node::index))
        : AssignmentBuilder.current(resource);
  }
}
