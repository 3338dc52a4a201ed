package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.NodeAvailability;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The assignment while it is being made. */
final class AssignmentBuilder {

  final ClusterState cluster;
  final Preferences preferences;
  final Scores[] scores;
  final @Nullable Node[] assigned;
  final boolean[] provisional;
  final boolean[] assigning;
  final Role[] role;
  final Role[] nextRole;
  final boolean[] managed;
  final int[] priority;
  final int[] sortIndex;

  /** Marks the instances that cannot be promoted: a colocated resource lacks the needed role. */
  final boolean[] unpromotable;

  /** For each instance: the id of a colocation that keeps it from being promoted. */
  final Map<Resource, String> keptFromPromotion = new LinkedHashMap<>();

  final Map<Resource, PromotionReason> promotions = new LinkedHashMap<>();
  final Set<Resource> withheld = new LinkedHashSet<>();
  final int[] resourcesOn;
  final int[] @Nullable [] instancesOn;
  final List<Resource>[] sorted;
  final Capacity capacity;

  /** The planned node states, given the connections that are assigned so far. */
  NodeAvailability conditions;

  final @Nullable ScoreChangeLog trace;
  final ScoreLog log;

  @SuppressWarnings({"unchecked", "rawtypes"})
  AssignmentBuilder(ClusterState cluster, Preferences preferences, boolean traced) {
    this.cluster = cluster;
    this.preferences = preferences;
    this.log = new ScoreLog(cluster.nodes(), traced);
    this.trace = traced ? new ScoreChangeLog(cluster.nodes()) : null;
    int count = cluster.resources().size();
    scores = new Scores[count];
    assigned = new Node[count];
    provisional = new boolean[count];
    assigning = new boolean[count];
    role = new Role[count];
    nextRole = new Role[count];
    managed = new boolean[count];
    priority = new int[count];
    sortIndex = new int[count];
    unpromotable = new boolean[count];
    instancesOn = new int[count][];
    sorted = new List[count];
    resourcesOn = new int[cluster.nodes().size()];
    capacity = new Capacity(cluster);
    conditions = NodeAvailability.of(cluster.nodes());
    for (Resource resource : cluster.resources()) {
      int i = resource.index();
      scores[i] = preferences.scores(resource);
      provisional[i] = true;
      role[i] = resource.status().role();
      nextRole[i] = resource.status().nextRole();
      managed[i] = resource.status().managed();
      priority[i] = resource.priority();
      sorted[i] = resource.instances();
    }
  }

  Scores scores(Resource resource) {
    return scores[resource.index()];
  }

  void scores(Resource resource, Scores table) {
    scores[resource.index()] = table;
  }

  @Nullable Scores snapshot(Resource resource) {
    return trace == null ? null : scores(resource).copy();
  }

  void recordChange(Resource resource, @Nullable Scores seen, String element, String words) {
    if (trace != null && seen != null) {
      trace.changed(resource, seen, scores(resource), element, words);
    }
  }

  boolean provisional(Resource resource) {
    return provisional[resource.index()];
  }

  boolean managed(Resource resource) {
    return managed[resource.index()];
  }

  Role nextRole(Resource resource) {
    return nextRole[resource.index()];
  }

  int priority(Resource resource) {
    return priority[resource.index()];
  }

  List<Resource> children(Resource resource) {
    return sorted[resource.index()];
  }

  int[] instancesOn(Resource clone) {
    int[] counts = instancesOn[clone.index()];
    if (counts == null) {
      counts = new int[cluster.nodes().size()];
      instancesOn[clone.index()] = counts;
    }
    return counts;
  }

  Node node(int index) {
    return cluster.nodes().get(index);
  }

  /** Bans resources from repeatedly fenced nodes, except for the services in {@code admitted}. */
  void closeHeldNodes(Set<Resource> admitted) {
    for (Node node : cluster.nodes().stream().filter(Node::held).toList()) {
      for (Resource resource : cluster.resources()) {
        if (!admitted.contains(resource.outermost()) && scores(resource).has(node.index())) {
          Scores seen = snapshot(resource);
          scores(resource).set(node.index(), -Score.INFINITY);
          recordChange(resource, seen, "", "the node is held back, and using it saves no service");
        }
      }
    }
  }

  boolean available(Node node) {
    return conditions.available(node);
  }

  /** Returns the container's host if the node is a bundle's replica, else the node itself. */
  @Nullable Node physicalNode(Node node) {
    Resource connection = node.isReplica() ? node.connection() : null;
    Resource container = connection == null ? null : connection.container();
    return container == null ? node : location(container);
  }

  /**
   * Returns the resource whose role counts. For a bundle's container, this is the instance inside.
   */
  Resource roleBearer(Resource resource) {
    Resource parent = resource.parent();
    if (parent != null && parent.isBundle()) {
      for (BundleReplica replica : parent.replicas()) {
        Resource instance = replica.instance();
        if (replica.container() == resource && instance != null) {
          return instance;
        }
      }
    }
    return resource;
  }

  /** Whether a node will exist. A guest node exists only if its container is assigned. */
  boolean hostAvailable(Node node) {
    Resource connection = node.isGuest() ? node.connection() : null;
    Resource container = connection == null ? null : connection.container();
    return container == null || location(container) != null;
  }

  boolean anyAvailable(Scores table) {
    for (int i = 0; i < table.size(); i++) {
      if (table.has(i) && table.get(i) >= 0 && available(node(i))) {
        return true;
      }
    }
    return false;
  }

  @Nullable Node location(Resource resource) {
    return location(assigned, resource);
  }

  static @Nullable Node location(@Nullable Node[] assigned, Resource resource) {
    if (resource.isPrimitive()) {
      return assigned[resource.index()];
    }
    for (Resource child : resource.instances()) {
      Node node = location(assigned, child);
      if (node != null) {
        return node;
      }
    }
    return null;
  }

  static @Nullable Node current(Resource resource) {
    if (!resource.status().running().isEmpty()) {
      return resource.status().running().get(0);
    }
    for (Resource child : resource.instances()) {
      Node node = current(child);
      if (node != null) {
        return node;
      }
    }
    return null;
  }

  Role state(Resource resource, boolean now) {
    if (resource.isPrimitive()) {
      return now ? role[resource.index()] : nextRole[resource.index()];
    }
    Role greatest = Role.UNKNOWN;
    for (Resource child : resource.children()) {
      Role state = state(child, now);
      greatest = state.compareTo(greatest) > 0 ? state : greatest;
    }
    return greatest;
  }

  void add(Resource resource, int node, int score) {
    scores(resource).add(node, score);
    for (Resource child : resource.children()) {
      add(child, node, score);
    }
  }

  void banEverywhere(Resource resource) {
    for (int i = 0; i < cluster.nodes().size(); i++) {
      add(resource, i, -Score.INFINITY);
    }
  }

  void show(Resource resource) {
    show(resource, Assignment.Step.of(resource.kind()));
  }

  private void show(Resource resource, Assignment.Step step) {
    if (!resource.orphan()) {
      log.add(step, resource, scores(resource));
    }
    Resource content = resource.isBundle() ? resource.content() : null;
    for (Resource child : resource.children()) {
      if (child != content) {
        show(child, step);
      }
    }
    if (content != null) {
      show(content, step);
    }
  }

  void assign(Resource resource, @Nullable Node node, boolean force, boolean stopIfNone) {
    if (!resource.isPrimitive()) {
      for (Resource child : resource.children()) {
        assign(child, node, force, stopIfNone);
      }
      provisional[resource.index()] = false;
      return;
    }
    Node chosen = node;
    if (!force && chosen != null) {
      boolean unwanted = scores(resource).get(chosen.index()) < 0 || !available(chosen);
      if (unwanted) {
        chosen = null;
        if (stopIfNone) {
          nextRole[resource.index()] = Role.STOPPED;
        }
      }
    }
    unassign(resource);
    provisional[resource.index()] = false;
    if (chosen == null) {
      if (stopIfNone) {
        nextRole[resource.index()] = Role.STOPPED;
      }
      return;
    }
    assigned[resource.index()] = chosen;
    resourcesOn[chosen.index()]++;
    capacity.consume(chosen, resource);
  }

  void unassign(Resource resource) {
    for (Resource child : resource.children()) {
      unassign(child);
    }
    Node old = assigned[resource.index()];
    provisional[resource.index()] = true;
    if (old != null) {
      assigned[resource.index()] = null;
      resourcesOn[old.index()]--;
      capacity.release(old, resource);
    }
  }
}
