package io.systole.scheduler.actions;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.systole.kernel.Task;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.NodeAvailability;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The actions while they are being gathered. */
final class ActionsBuilder {

  final ClusterState cluster;
  final Preferences preferences;
  final Assignment assignment;
  final ActionTable table;
  final List<Ordering> orderings = new ArrayList<>();
  final Role[] nextRoles;
  final boolean[] startPending;

  /** The nodes on which each resource needs a restart for its changed parameters. */
  final SetMultimap<Resource, Node> outdated = HashMultimap.create();

  /** The roles that primitives keep because their promotion or demotion is blocked. */
  final Map<Resource, Role> stuckRoles = new LinkedHashMap<>();

  /** Maps each primitive whose stop is blocked to the role in which it keeps running. */
  final Map<Resource, Role> unstoppable = new LinkedHashMap<>();

  /** Whether each node will be online, unclean or shutting down, given the actions so far. */
  NodeAvailability conditions;

  final Map<Resource, List<Resource>> byNumber = new LinkedHashMap<>();

  final SetMultimap<Resource, Node> neverOn = LinkedHashMultimap.create();

  ActionsBuilder(ClusterState cluster, Preferences preferences, Assignment assignment) {
    this.cluster = cluster;
    this.preferences = preferences;
    this.assignment = assignment;
    this.table = new ActionTable(cluster.resources().size(), cluster.nodes().size());
    this.conditions = assignment.conditions();
    this.nextRoles = new Role[cluster.resources().size()];
    this.startPending = new boolean[cluster.resources().size()];
    for (Resource resource : cluster.resources()) {
      Role role = assignment.nextRole(resource);
      if (role == Role.UNKNOWN && resource.isPrimitive()) {
        role = assignment.node(resource) == null ? Role.STOPPED : Role.STARTED;
      }
      nextRoles[resource.index()] = withoutQuorum(resource, role);
      startPending[resource.index()] = resource.status().startPending();
    }
  }

  /** Demotes a promoted instance if quorum is lost and {@code no-quorum-policy} is demote. */
  private Role withoutQuorum(Resource resource, Role next) {
    boolean stepsDown =
        demotes()
            && resource.isPrimitive()
            && resource.requires() != Resource.Requires.NOTHING
            && role(resource).atLeast(Role.UNPROMOTED)
            && next.compareTo(Role.UNPROMOTED) > 0;
    return stepsDown ? Role.UNPROMOTED : next;
  }

  private boolean demotes() {
    return !cluster.quorate() && cluster.noQuorumPolicy() == Options.NoQuorumPolicy.DEMOTE;
  }

  List<Resource> children(Resource resource) {
    return byNumber.getOrDefault(resource, assignment.children(resource));
  }

  List<Resource> numbered(Resource clone) {
    return byNumber.computeIfAbsent(
        clone,
        _ ->
            ImmutableList.sortedCopyOf(
                Comparator.comparingInt(Resource::instance), assignment.children(clone)));
  }

  Role nextRole(Resource resource) {
    return nextRoles[resource.index()];
  }

  Role role(Resource resource) {
    return assignment.role(resource);
  }

  void order(Ordering.End first, Ordering.End then, OrderingRelation... relations) {
    orderings.add(new Ordering(first, then, Ordering.bits(relations)));
  }

  void order(Resource first, Task firstTask, Resource then, Task thenTask, int flags) {
    orderings.add(
        new Ordering(Ordering.End.of(first, firstTask), Ordering.End.of(then, thenTask), flags));
  }

  Action action(Action.Name name, @Nullable Node node, boolean optional) {
    Action action = find(name, node);
    if (action == null) {
      action = table.add(name, node);
      describe(action);
    }
    Resource resource = action.resource;
    boolean untouchable =
        resource != null
            && action.node != null
            && !action.pseudo
            && !assignment.managed(resource)
            && action.interval == 0;
    if (untouchable) {
      action.optional = true;
    } else if (!optional) {
      action.optional = false;
    }
    if (resource != null) {
      judge(action, resource);
    }
    return action;
  }

  private @Nullable Action find(Action.Name name, @Nullable Node node) {
    Resource resource = name.resource();
    if (resource == null) {
      return table.point(name.key());
    }
    ActionsOfOneTask known = table.find(name, resource);
    return known == null ? null : known.claim(node);
  }

  private void describe(Action action) {
    Resource resource = action.resource;
    if (resource == null) {
      return;
    }
    action.onCoordinator = action.is(Task.DELETE_HISTORY);
    action.configuredOperation = action.operation();
    if (action.is(Task.START) || action.is(Task.PROMOTE)) {
      action.needs = resource.requires();
    }
  }

  private void judge(Action action, Resource resource) {
    if (action.pseudo) {
      return;
    }
    Node node = action.node;
    if (node == null) {
      action.runnable = false;
    } else if (!action.onCoordinator
        && !conditions.online(node)
        && (!node.isGuest() || node.remoteRequiresReset())) {
      action.runnable = false;
    } else if (!action.onCoordinator && node.pending()) {
      action.runnable = false;
    } else if (action.needs == Resource.Requires.NOTHING) {
      action.reason = ActionReason.Simple.NONE;
      // The action needs no quorum. It can run, except on a guest that the cluster can't fence.
      action.runnable = !node.isGuest() || cluster.canFence(node);
    } else {
      action.runnable = quorumAllows(resource);
      if (!action.runnable) {
        boolean frozen = cluster.noQuorumPolicy() == Options.NoQuorumPolicy.FREEZE;
        action.reason = frozen ? ActionReason.Simple.QUORUM_FREEZE : ActionReason.Simple.NO_QUORUM;
      }
    }
  }

  private boolean quorumAllows(Resource resource) {
    if (cluster.quorate()) {
      return true;
    }
    Options.NoQuorumPolicy policy = cluster.noQuorumPolicy();
    // The policies "freeze" and "demote" let running resources go on without quorum. A resource
    // whose recovery still owes a start or promotion counts as running, so it may finish that.
    boolean owed = preferences.duties().isOwedMore(resource);
    return switch (policy) {
      case STOP -> false;
      case FREEZE -> {
        boolean active = !resource.status().running().isEmpty();
        yield owed || (active && assignment.nextRole(resource).compareTo(role(resource)) <= 0);
      }
      case DEMOTE -> owed || role(resource).atLeast(Role.UNPROMOTED);
      case IGNORE, FENCE -> true;
    };
  }

  Action action(Resource resource, Task task, @Nullable Node node, boolean optional) {
    return action(Action.Name.of(resource, task, 0), node, optional);
  }

  Action point(Resource resource, Task task, boolean optional, boolean runnable) {
    Action action = action(resource, task, null, optional);
    action.pseudo = true;
    if (runnable) {
      action.runnable = true;
    }
    return action;
  }
}
