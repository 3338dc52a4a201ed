package io.systole.scheduler.assignment;

import io.systole.cib.PromotionAttributes;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Chooses which instances of a promotable clone are promoted. */
final class PromotionRule {

  /** The score that keeps an instance promoted: above agents' scores, below a move or ban. */
  private static final int HELD_SCORE = 100_000;

  private final AssignmentBuilder assignment;
  private final Colocations colocations;
  private final ColocationScores colocationScores;
  private final ColocationApplier effect;
  private final InstanceRanking order;

  PromotionRule(
      AssignmentBuilder assignment,
      Colocations colocations,
      ColocationScores colocationScores,
      ColocationApplier effect,
      InstanceRanking order) {
    this.assignment = assignment;
    this.colocations = colocations;
    this.colocationScores = colocationScores;
    this.effect = effect;
    this.order = order;
  }

  // Adds the promotion scores to the node scores. Call this before assigning the instances.

  void addScores(Resource clone) {
    for (Resource instance : clone.children()) {
      Scores seen = assignment.snapshot(instance);
      Scores table = assignment.scores(instance);
      for (int i = 0; i < table.size(); i++) {
        if (!table.has(i) || !assignment.available(assignment.node(i))) {
          continue;
        }
        int score = score(instance, assignment.node(i)).orElse(0);
        if (score > 0) {
          table.add(i, score);
        }
        if (score > Math.max(0, assignment.priority(instance))) {
          assignment.priority[instance.index()] = score;
        }
      }
      assignment.recordChange(instance, seen, "", "its promotion score");
    }
  }

  private OptionalInt score(Resource resource, Node node) {
    return isHeld(resource, node) ? OptionalInt.of(HELD_SCORE) : givenScore(resource, node);
  }

  /**
   * Whether a promoted instance keeps its role while its agent has not yet set a promotion score.
   * Always false if more than {@code promoted-max} instances are promoted. In that case, the
   * instances without a score are demoted first.
   */
  private boolean isHeld(Resource instance, Node node) {
    if (!hasHold(instance, node) || givenScore(instance, node).isPresent()) {
      return false;
    }
    Resource clone = instance.parent();
    return clone != null
        && assignment.state(instance, true) == Role.PROMOTED
        && clone.children().stream().filter(i -> assignment.state(i, true) == Role.PROMOTED).count()
            <= clone.promotedMax();
  }

  private boolean hasHold(Resource resource, Node node) {
    if (!resource.children().isEmpty()) {
      return resource.children().stream().anyMatch(child -> hasHold(child, node));
    }
    return resource.status().running().contains(node)
        && node.attribute(PromotionAttributes.hold(ownName(resource))).isPresent()
        && node.equals(attributeTarget(resource, node));
  }

  /** The name by which the agent knows the resource. */
  private static String ownName(Resource resource) {
    String name = resource.status().historyName();
    return name.isEmpty() ? resource.id() : name;
  }

  private OptionalInt givenScore(Resource resource, Node node) {
    if (!resource.children().isEmpty()) {
      int sum = 0;
      boolean any = false;
      for (Resource child : resource.children()) {
        OptionalInt score = givenScore(child, node);
        any |= score.isPresent();
        sum = Score.add(sum, score.orElse(0));
      }
      return any ? OptionalInt.of(sum) : OptionalInt.empty();
    }
    if (!applies(resource, node)) {
      return OptionalInt.empty();
    }
    Node told = attributeTarget(resource, node);
    if (told == null) {
      return OptionalInt.empty();
    }
    return told.attribute(PromotionAttributes.score(ownName(resource)))
        .or(() ->
            resource.anonymousInstance()
                ? told.attribute(PromotionAttributes.score(resource.configId()))
                : java.util.Optional.empty())
        .map(v -> OptionalInt.of(Score.parse(v, 0)))
        .orElse(OptionalInt.empty());
  }

  /** The node that stores the promotion score: the given node or, if set so, a guest's host. */
  private @Nullable Node attributeTarget(Resource resource, Node node) {
    boolean byHost =
        resource.meta("container-attribute-target").filter(t -> t.equals("host")).isPresent();
    Resource connection = byHost && node.isGuest() ? node.connection() : null;
    Resource container = connection == null ? null : connection.container();
    return container == null ? node : assignment.location(container);
  }

  private boolean applies(Resource resource, Node node) {
    Scores table = assignment.scores(resource);
    boolean tolerated = table.has(node.index()) && table.get(node.index()) >= 0;
    if ((resource.anonymousInstance() && anonymousApplies(resource, node))
        || assignment.preferences.duties().startsOn(resource, node)) {
      return tolerated;
    }
    boolean knownSomewhere =
        !resource.status().running().isEmpty() || resource.status().knownAnywhere();
    boolean knownHere =
        resource.status().running().contains(node) || resource.status().knownOn(node);
    return (!knownSomewhere || knownHere) && tolerated;
  }

  /** Whether the instance runs on the node, or the whole clone is known to be stopped there. */
  private boolean anonymousApplies(Resource resource, Node node) {
    Resource top = resource.top();
    boolean known = false;
    for (Resource instance : top.children()) {
      Resource same = part(instance, resource.configId());
      if (same.status().running().contains(node)) {
        return same == resource;
      }
      known |= same.status().knownOn(node);
    }
    return known;
  }

  private static Resource part(Resource instance, String configId) {
    for (Resource child : instance.children()) {
      if (child.configId().equals(configId)) {
        return child;
      }
    }
    return instance;
  }

  // Chooses the instances to promote. Call this after assigning the instances.

  void promote(Resource clone) {
    for (Resource instance : assignment.children(clone)) {
      if (assignment.state(instance, true) == Role.STARTED) {
        markUnpromoted(instance);
      }
      rate(instance);
    }
    sort(clone);
    int promoted = 0;
    long kept = assignment.children(clone).stream().filter(this::keepsRole).count();
    int[] perNode = new int[assignment.cluster.nodes().size()];
    for (Resource instance : assignment.children(clone)) {
      Node node = assignment.location(instance);
      assignment.log.add(
          new Assignment.ScoreLine(
              Assignment.Step.PROMOTION,
              instance.id(),
              node == null ? "" : node.name(),
              assignment.sortIndex[instance.index()]));
      boolean keeps = keepsRole(instance);
      boolean enough = promoted + (keeps ? 0 : kept) >= clone.promotedMax();
      if (!enough && mayBePromoted(clone, instance, perNode) && !frozen(instance)) {
        kept -= keeps ? 1 : 0;
        if (node != null) {
          perNode[node.index()]++;
        }
        boolean held = node != null && isHeld(instance, node);
        note(instance, held ? PromotionReason.Cause.HELD : PromotionReason.Cause.PROMOTED);
        setPromoted(instance);
        promoted++;
      } else {
        if (node != null) {
          note(instance, obstacle(instance, node, enough));
        }
        setUnpromoted(instance);
      }
    }
    settleRole(clone);
  }

  /** Whether an instance is unmanaged and promoted. It still counts for {@code promoted-max}. */
  private boolean keepsRole(Resource part) {
    return part.isPrimitive()
        ? !assignment.managed(part)
            && assignment.state(part, true) == Role.PROMOTED
            && !part.status().running().isEmpty()
        : part.children().stream().anyMatch(this::keepsRole);
  }

  private void note(Resource instance, PromotionReason.Cause cause) {
    String colocation =
        cause == PromotionReason.Cause.COLOCATION
            ? assignment.keptFromPromotion.getOrDefault(instance, "")
            : "";
    assignment.promotions.put(
        instance, new PromotionReason(cause, assignment.sortIndex[instance.index()], colocation));
  }

  private PromotionReason.Cause obstacle(Resource instance, Node node, boolean enough) {
    Role next = assignment.state(instance, false);
    if (next == Role.UNPROMOTED || next == Role.STOPPED) {
      return PromotionReason.Cause.LIMITED;
    }
    if (assignment.keptFromPromotion.containsKey(instance)) {
      return PromotionReason.Cause.COLOCATION;
    }
    if (assignment.sortIndex[instance.index()] < 0) {
      return score(instance, node).isEmpty()
          ? PromotionReason.Cause.NO_SCORE
          : PromotionReason.Cause.NEGATIVE_SCORE;
    }
    if (enough) {
      return PromotionReason.Cause.ENOUGH;
    }
    return frozen(instance) ? PromotionReason.Cause.FROZEN : PromotionReason.Cause.NODE;
  }

  private void settleRole(Resource clone) {
    assignment.nextRole[clone.index()] = assignment.state(clone, false);
  }

  private void markUnpromoted(Resource resource) {
    if (assignment.role[resource.index()] == Role.STARTED) {
      assignment.role[resource.index()] = Role.UNPROMOTED;
    }
    resource.children().forEach(this::markUnpromoted);
  }

  private void rate(Resource instance) {
    int index = instance.index();
    Node node = assignment.location(instance);
    if (node == null) {
      assignment.sortIndex[index] = -Score.INFINITY;
      return;
    }
    Role next = assignment.state(instance, false);
    switch (next) {
      case STARTED, UNKNOWN -> assignment.priority[index] = score(instance, node).orElse(-1);
      case UNPROMOTED, STOPPED -> assignment.priority[index] = -Score.INFINITY;
      case PROMOTED -> {
        // An instance whose next role is already Promoted needs no promotion score.
      }
    }
    addLocations(instance, node);
    for (Colocation colocation : colocations.thisInRole(instance)) {
      effect.apply(colocation, instance, colocation.primary());
      if (instance.isGroup() && !instance.children().isEmpty()) {
        effect.apply(colocation, instance.children().getFirst(), colocation.primary());
      }
    }
    assignment.sortIndex[index] =
        next == Role.PROMOTED ? Score.INFINITY : assignment.priority[index];
  }

  private void addLocations(Resource instance, Node node) {
    for (Preferences.LocationForRole location : assignment.preferences.locationsForRole(instance)) {
      if (location.role() == Role.PROMOTED && location.scores().has(node.index())) {
        int index = instance.index();
        assignment.priority[index] =
            Score.add(assignment.priority[index], location.scores().get(node.index()));
      }
    }
  }

  private void sort(Resource clone) {
    List<Resource> instances = new ArrayList<>(assignment.children(clone));
    Scores table = assignment.scores(clone).copy();
    for (Resource instance : instances) {
      Node node = assignment.location(instance);
      if (node != null && assignment.sortIndex[instance.index()] >= 0) {
        table.add(node.index(), assignment.sortIndex[instance.index()]);
      }
    }
    table = withDependents(clone, table);
    if (assignment.cluster.promotionForbidden().contains(clone)) {
      for (int i = 0; i < table.size(); i++) {
        table.add(i, -Score.INFINITY);
      }
    }
    assignment.scores(clone, table);
    for (Resource instance : instances) {
      int index = instance.index();
      Node node = assignment.location(instance);
      if (!assignment.managed(instance) && assignment.nextRole(instance) == Role.PROMOTED) {
        assignment.sortIndex[index] = Score.INFINITY;
      } else if (node != null && assignment.sortIndex[index] >= 0) {
        assignment.sortIndex[index] = table.get(node.index());
      }
    }
    instances.sort(this::compare);
    if (instances.stream().anyMatch(this::isOnHeldNode)
        && colocations.withThisInRole(clone).stream().noneMatch(this::needsHeldNode)) {
      instances.sort(Comparator.comparing(this::isOnHeldNode));
    }
    instances.sort(Comparator.comparing(instance -> !isChosenAlready(instance)));
    assignment.sorted[clone.index()] = instances;
  }

  private boolean isChosenAlready(Resource instance) {
    Node node = assignment.location(instance);
    return node != null && assignment.preferences.duties().promotes(instance, node);
  }

  private boolean isOnHeldNode(Resource instance) {
    Node node = assignment.location(instance);
    Node host = node == null ? null : assignment.physicalNode(node);
    return host != null && host.held() && assignment.managed(instance);
  }

  /** For "A with promoted B": whether all nodes open to A are held (fenced repeatedly). */
  private boolean needsHeldNode(Colocation colocation) {
    Scores table = assignment.scores(colocation.dependent());
    return colocation.primaryRole() == Role.PROMOTED
        && assignment.cluster.nodes().stream()
            .filter(node -> assignment.available(node) && table.get(node.index()) >= 0)
            .allMatch(Node::held);
  }

  private Scores withDependents(Resource clone, Scores table) {
    Scores heard = table;
    for (Colocation colocation : colocations.withThisInRole(clone)) {
      if (colocation.primaryRole() == Role.PROMOTED && colocationScores.influences(colocation)) {
        double factor = colocation.score() / (double) Score.INFINITY;
        heard =
            colocationScores.addInfluence(
                colocation.dependent(),
                heard,
                colocation,
                factor,
                new ColocationScores.Mode(false, true, true));
      }
    }
    return heard;
  }

  private int compare(Resource a, Resource b) {
    int byScore = Integer.compare(assignment.sortIndex[b.index()], assignment.sortIndex[a.index()]);
    if (byScore != 0) {
      return byScore;
    }
    int byRole = assignment.state(b, true).compareTo(assignment.state(a, true));
    if (byRole != 0) {
      return byRole;
    }
    int byMembers = Long.compare(promotedMembers(b), promotedMembers(a));
    return byMembers != 0 ? byMembers : order.compare(a, b);
  }

  /**
   * Counts the primitives that could simply stay promoted. In a live plan, a failed or partly
   * demoted instance does not take the role from an equal rival.
   */
  private long promotedMembers(Resource instance) {
    return instance
        .primitives()
        .takeWhile(member -> assignment.cluster.isForLivePlan() && !member.status().failed())
        .filter(member -> assignment.state(member, true) == Role.PROMOTED)
        .count();
  }

  /**
   * Whether an instance may be promoted on its node. In a cloned group, every member must qualify.
   * A member is skipped if the ledger's duties stop that member but promote the rest of the group.
   */
  private boolean mayBePromoted(Resource clone, Resource part, int[] perNode) {
    for (Resource child : part.children()) {
      boolean spared = assignment.preferences.duties().ends(child) && isChosenAlready(part);
      if (!spared && !mayBePromoted(clone, child, perNode)) {
        return false;
      }
    }
    Node node = assignment.location(part);
    if (node == null) {
      return false;
    }
    if (!assignment.managed(part)) {
      return assignment.state(part, true) == Role.PROMOTED;
    }
    return assignment.sortIndex[part.index()] >= 0
        && !assignment.unpromotable[part.index()]
        && assignment.available(node)
        && assignment.hostAvailable(node)
        && assignment.scores(clone).has(node.index())
        && perNode[node.index()] < clone.promotedNodeMax();
  }

  private boolean frozen(Resource instance) {
    return assignment.state(instance, true).compareTo(Role.PROMOTED) < 0
        && !assignment.cluster.quorate()
        && !isChosenAlready(instance)
        && assignment.cluster.noQuorumPolicy() == Options.NoQuorumPolicy.FREEZE;
  }

  private void setPromoted(Resource resource) {
    if (assignment.nextRole(resource) == Role.UNKNOWN || !resource.isPrimitive()) {
      assignment.nextRole[resource.index()] = Role.PROMOTED;
    }
    resource.children().forEach(this::setPromoted);
  }

  private void setUnpromoted(Resource resource) {
    assignment.nextRole[resource.index()] =
        assignment.location(resource) == null ? Role.STOPPED : Role.UNPROMOTED;
    resource.children().forEach(this::setUnpromoted);
  }
}
