package io.systole.scheduler.assignment;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.preferences.Contribution;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.NodeConditions;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which node each resource gets, and in which role. The third phase's value. */
public final class Assignment {

  private final ClusterState cluster;
  private final @Nullable Node[] nodes;
  private final Role[] roles;
  private final Role[] nextRoles;
  private final boolean[] managed;
  private final int[] priorities;
  private final Scores[] scores;
  private final ScoreLog log;
  private final ImmutableMap<Resource, Promotion> promotions;
  private final ImmutableList<ImmutableList<Resource>> children;
  private final ImmutableList<Resource> order;
  private final ImmutableSet<Resource> withheld;
  private final Capacity capacity;
  private final int[] resourcesOn;
  private final NodeConditions conditions;
  private final ImmutableList<Contribution> contributions;

  /** When a score was taken. */
  public enum Step {
    PRIMITIVE,
    GROUP,
    /** With those of all that is in the clone. */
    CLONE,
    BUNDLE,
    /** It is a claim to be promoted. */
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

  /**
   * A score as it stood at a step of the assignment.
   *
   * @param node its name; the empty string for an instance that runs nowhere
   */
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
    return HeldNodes.assign(cluster, preferences, false);
  }

  /** The same assignment, which also keeps what it did to scores and why. */
  public static Assignment explained(ClusterState cluster, Preferences preferences) {
    return HeldNodes.assign(cluster, preferences, true);
  }

  /** Returns the reason for the role of an assigned instance of a promotable clone. */
  public Optional<Promotion> promotion(Resource instance) {
    return Optional.ofNullable(promotions.get(instance));
  }

  /** The node that a primitive gets. */
  public @Nullable Node node(Resource resource) {
    return nodes[resource.index()];
  }

  /** The node that a resource gets, or the first of its parts that gets one. */
  public @Nullable Node location(Resource resource) {
    return AssignmentBuilder.location(nodes, resource);
  }

  /** The current role: a promotable clone's started instance counts as unpromoted. */
  public Role role(Resource resource) {
    return roles[resource.index()];
  }

  /** The role that the resource shall have; unknown if only its node decides. */
  public Role nextRole(Resource resource) {
    return nextRoles[resource.index()];
  }

  public boolean managed(Resource resource) {
    return managed[resource.index()];
  }

  /**
   * The priority. That of a member of a cloned group may have grown by what its group is colocated
   * with in a role; what an instance's promotion is worth is no part of it.
   */
  public int priority(Resource resource) {
    return priorities[resource.index()];
  }

  public Scores scores(Resource resource) {
    return scores[resource.index()];
  }

  /** The parts of a resource, a clone's in the order in which its instances were preferred. */
  public ImmutableList<Resource> children(Resource resource) {
    return children.get(resource.index());
  }

  /** The outermost resources in the order in which they were assigned. */
  public ImmutableList<Resource> order() {
    return order;
  }

  /** How the nodes will be: a remote node is there if its connection has been given a node. */
  public NodeConditions conditions() {
    return conditions;
  }

  /** The primitives that have a node, but start only after a recovery that has begun. */
  public ImmutableSet<Resource> withheld() {
    return withheld;
  }

  /** How many primitives a node gets. */
  public int resourcesOn(Node node) {
    return resourcesOn[node.index()];
  }

  /** Returns the remaining capacity of a node. */
  public ImmutableMap<String, Integer> left(Node node) {
    return capacity.left(node);
  }

  /** Returns the utilization of a resource. */
  public ImmutableMap<String, Integer> needs(Resource resource) {
    return ImmutableMap.copyOf(capacity.needs(resource));
  }

  /**
   * Returns the scores that the assignment added to the preferences. Empty unless the plan is
   * explained.
   */
  public ImmutableList<Contribution> contributions() {
    return contributions;
  }

  /** The scores at each step; empty unless it is explained. */
  public List<ScoreLine> lines() {
    return log.lines();
  }
}
