package io.systole.scheduler.assignment;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.NodeAvailability;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The node and role that each resource gets: the result of the scheduler's third phase. */
public final class Assignment {

  private final ClusterState cluster;
  private final @Nullable Node[] nodes;
  private final Role[] roles;
  private final Role[] nextRoles;
  private final boolean[] managed;
  private final int[] priorities;
  private final Scores[] scores;
  private final ScoreLog log;
  private final ImmutableMap<Resource, PromotionReason> promotions;
  private final ImmutableList<ImmutableList<Resource>> children;
  private final ImmutableList<Resource> order;
  private final ImmutableSet<Resource> withheld;
  private final Capacity capacity;
  private final int[] resourcesOn;
  private final NodeAvailability conditions;
  private final ImmutableList<ScoreContribution> contributions;

  /** The step of the assignment at which a score was recorded. */
  public enum Step {
    PRIMITIVE,
    GROUP,
    /** The step that assigns a clone. It records the scores of all resources in the clone. */
    CLONE,
    BUNDLE,
    /** The choice of the instances to promote. The score is a promotion score. */
    PROMOTION;

    static Step of(Resource.Kind kind) {
      return switch (kind) {
        case PRIMITIVE -> PRIMITIVE;
        case GROUP -> GROUP;
        case CLONE -> CLONE;
        case BUNDLE -> BUNDLE;
      };
    }
  }

  /** A score at one step. A promotion score has the node "" if its instance runs nowhere. */
  public record ScoreLine(Step step, String resource, String node, int score) {}

  Assignment(AssignmentBuilder assignment, List<Resource> order) {
    this.cluster = assignment.cluster;
    this.nodes = assignment.assigned.clone();
    this.roles = assignment.role.clone();
    this.nextRoles = assignment.nextRole.clone();
    this.managed = assignment.managed.clone();
    this.priorities = assignment.priority.clone();
    for (Resource resource : cluster.resources()) {
      Resource parent = resource.parent();
      if (parent != null && parent.promotable()) {
        priorities[resource.index()] = parent.priority();
      }
    }
    this.scores = assignment.scores.clone();
    this.log = assignment.log;
    this.promotions = ImmutableMap.copyOf(assignment.promotions);
    ImmutableList.Builder<ImmutableList<Resource>> all = ImmutableList.builder();
    for (Resource resource : cluster.resources()) {
      all.add(ImmutableList.copyOf(assignment.children(resource)));
    }
    this.children = all.build();
    this.order = ImmutableList.copyOf(order);
    this.withheld = ImmutableSet.copyOf(assignment.withheld);
    this.capacity = assignment.capacity;
    this.resourcesOn = assignment.resourcesOn.clone();
    this.conditions = assignment.conditions;
    this.contributions =
        assignment.trace == null
            ? ImmutableList.of()
            : ImmutableList.copyOf(assignment.trace.steps());
  }

  public static Assignment of(ClusterState cluster, Preferences preferences) {
    return OftenFencedNodesRule.assign(cluster, preferences, false);
  }

  /** Makes the assignment, and records each change of a score with its reason. */
  public static Assignment explained(ClusterState cluster, Preferences preferences) {
    return OftenFencedNodesRule.assign(cluster, preferences, true);
  }

  /** Returns the reason for the role of an assigned instance of a promotable clone. */
  public Optional<PromotionReason> promotion(Resource instance) {
    return Optional.ofNullable(promotions.get(instance));
  }

  /** The node that a primitive gets. */
  public @Nullable Node node(Resource resource) {
    return nodes[resource.index()];
  }

  /** The node assigned to a resource, or to the first of its parts that has a node. */
  public @Nullable Node location(Resource resource) {
    return AssignmentBuilder.location(nodes, resource);
  }

  /** The current role: a promotable clone's started instance counts as unpromoted. */
  public Role role(Resource resource) {
    return roles[resource.index()];
  }

  /** The planned role. If {@code UNKNOWN}, the resource is to run exactly if it has a node. */
  public Role nextRole(Resource resource) {
    return nextRoles[resource.index()];
  }

  public boolean managed(Resource resource) {
    return managed[resource.index()];
  }

  /**
   * Returns the resource's meta-attribute {@code priority}, without promotion scores. For a member
   * of a cloned group, adds the scores of colocations such as "promote this where B runs".
   */
  public int priority(Resource resource) {
    return priorities[resource.index()];
  }

  public Scores scores(Resource resource) {
    return scores[resource.index()];
  }

  /** The parts of a resource. A clone's instances are sorted with the most preferred first. */
  public ImmutableList<Resource> children(Resource resource) {
    return children.get(resource.index());
  }

  /** The outermost resources in the order in which they were assigned. */
  public ImmutableList<Resource> order() {
    return order;
  }

  /** The planned node states. A remote node is available if its connection is planned to run. */
  public NodeAvailability conditions() {
    return conditions;
  }

  /** The primitives that have a node, but whose start must wait until a begun recovery ends. */
  public ImmutableSet<Resource> withheld() {
    return withheld;
  }

  public int resourcesOn(Node node) {
    return resourcesOn[node.index()];
  }

  public ImmutableMap<String, Integer> left(Node node) {
    return capacity.left(node);
  }

  public ImmutableMap<String, Integer> needs(Resource resource) {
    return ImmutableMap.copyOf(capacity.needs(resource));
  }

  /** The changes to the scores. Empty unless {@code explained()} created this assignment. */
  public ImmutableList<ScoreContribution> contributions() {
    return contributions;
  }

  /** The scores at each step. Empty unless {@code explained()} created this assignment. */
  public List<ScoreLine> lines() {
    return log.lines();
  }
}
