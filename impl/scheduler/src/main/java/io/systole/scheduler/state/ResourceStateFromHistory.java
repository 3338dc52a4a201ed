package io.systole.scheduler.state;

import io.systole.cib.values.Score;
import java.util.List;

/** Derives a resource's state on a node, and the recovery it needs, from its history there. */
final class ResourceStateFromHistory {

  private final ClusterReader cluster;

  ResourceStateFromHistory(ClusterReader cluster) {
    this.cluster = cluster;
  }

  void conclude(Resource resource, Node node, OnFail severest) {
    ResourceStatus status = resource.status;
    if (status.role != Role.UNKNOWN) {
      noteKnown(resource, node);
    }
    boolean active = status.role.compareTo(Role.STOPPED) > 0;
    if (active && !node.online && ((!node.maintenance && status.managed) || isRestarted(node))) {
      lose(resource, node);
    }
    OnFail onFail = node.unclean ? OnFail.IGNORE : lasting(resource, node, severest);
    recover(resource, node, onFail);
    if (status.failed && resource.isConnection) {
      Node remote = cluster.nodesByName.get(resource.id);
      if (remote != null && remote.unclean) {
        remote.unseen = false;
      }
    }
    if (status.role.compareTo(Role.STOPPED) > 0) {
      addRunning(resource, node, severest != OnFail.IGNORE);
      if (status.role == Role.PROMOTED) {
        status.addPromoted(node);
      }
      if (onFail == OnFail.DEMOTE || onFail == OnFail.BLOCK) {
        status.failed = true;
      } else if (onFail != OnFail.IGNORE) {
        status.failed = true;
        status.stopFirst = true;
      }
    } else if (status.historyName.indexOf(':') >= 0) {
      // The instance is stopped, so it need not keep its name from the history, such as "db:1".
      status.historyName = "";
    } else {
      status.waiveStop(node);
    }
    if (status.role == Role.STOPPED
        && status.partialMigrationSource == node
        && !status.running.isEmpty()) {
      status.role = Role.STARTED;
    }
  }

  /**
   * Replaces the failure responses "standby" and "ban" by "restart" if a live plan clears the fail
   * count. Clearing the fail count would end the standby or ban in the middle of the plan.
   */
  private OnFail lasting(Resource resource, Node node, OnFail onFail) {
    return (onFail == OnFail.STANDBY || onFail == OnFail.BAN)
            && cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
            && cluster.clearedFailCounts.containsKey(resource.id + " " + node.id)
        ? OnFail.RESTART
        : onFail;
  }

  private static void noteKnown(Resource resource, Node node) {
    for (Resource r = resource; r != null; r = r.parent) {
      r.status.known.set(node.index);
      if ((r.isClone() && r.unique()) || (r.instance >= 0 && r.uniqueInstance())) {
        return;
      }
    }
  }

  /** Marks an offline node for fencing, unless it is a guest that only needs a new connection. */
  private void lose(Resource resource, Node node) {
    if (cluster.mayReconnect(node)) {
      node.reconnects = true;
    } else if (node.isGuest()) {
      resource.status.failed = true;
      resource.status.stopFirst = true;
      cluster.fence(node, FenceCause.RESOURCE_MAY_RUN, resource.id);
    } else if (cluster.options.fencing()) {
      Resource connection = node.connection;
      boolean revocable = node.isRemote() && connection != null && !connection.status.failed;
      if (revocable) {
        node.unseen = true;
      }
      cluster.fence(
          node,
          revocable ? FenceCause.RESOURCE_ON_LOST_REMOTE : FenceCause.RESOURCE_MAY_RUN,
          resource.id);
    }
  }

  /** Whether the node is a guest whose VM or container must be stopped for a recovery. */
  private boolean isRestarted(Node node) {
    return cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        && node.machine()
            .filter(one -> one.status.managed && !one.status.mustStopOn().isEmpty())
            .isPresent();
  }

  private void recover(Resource resource, Node node, OnFail onFail) {
    ResourceStatus status = resource.status;
    boolean active = status.role.compareTo(Role.STOPPED) > 0;
    switch (onFail) {
      case IGNORE -> {
        // The failure is ignored, or there was none.
      }
      case DEMOTE -> {
        status.failed = true;
        status.requireDemotion(node);
      }
      case FENCE -> cluster.fence(node, FenceCause.RESOURCE_FAILED, resource.id);
      case STANDBY -> {
        node.standby = true;
        node.standbyOnFail = true;
      }
      case BLOCK -> {
        status.managed = false;
        status.blocked = true;
      }
      case BAN ->
          cluster.bans.add(
              ScoreChangeFromHistory.ofResults(
                  cluster.namesakes(resource), node, "a failure there bans it"));
      case STOP -> {
        if (cluster.defersHalt(resource)) {
          cluster.halts.put(resource, node);
        } else {
          status.nextRole = Role.STOPPED;
        }
      }
      case RESTART -> {
        if (active) {
          restart(resource, node);
        }
      }
      case RESTART_CONTAINER -> {
        Resource container = resource.container;
        status.failed = true;
        status.stopFirst = true;
        if (container != null && resource.isReplicaConnection()) {
          // Only set a flag. StatusReader adds the stop later, once the container's node is known.
          container.status.mustStop = true;
        } else if (container != null) {
          container.status.requireStop(node);
          cluster.absences.changed(container);
        } else if (active) {
          status.requireStop(node);
        }
      }
      case RESET_REMOTE -> resetRemote(resource, node, active);
    }
  }

  private static void restart(Resource resource, Node node) {
    resource.status.failed = true;
    resource.status.stopFirst = true;
    resource.status.requireStop(node);
  }

  private void resetRemote(Resource resource, Node node, boolean active) {
    ResourceStatus status = resource.status;
    status.failed = true;
    status.stopFirst = true;
    Node remote = cluster.nodesByName.get(resource.id);
    if (cluster.options.fencing() && remote != null && remote.isRemote()) {
      if (!remote.remoteWasFenced) {
        cluster.fence(remote, FenceCause.CONNECTION_FAILED);
      }
    }
    if (active) {
      status.requireStop(node);
    }
    if (resource.reconnectMillis > 0) {
      status.nextRole = Role.STOPPED;
    }
  }

  void addRunning(Resource resource, Node node, boolean failed) {
    ResourceStatus status = resource.status;
    if (status.running.contains(node)) {
      return;
    }
    status.running.add(node);
    if (resource.isPrimitive()) {
      node.running.add(resource);
      weigh(resource, node, failed);
      if (node.maintenance) {
        status.managed = false;
        status.maintenance = true;
      }
    }
    if (!status.managed) {
      cluster.bans.add(
          new ScoreChangeFromHistory(
              resource, node, Score.INFINITY, "it is active there and not managed"));
      for (Resource p = resource.parent; p != null && node.online; p = p.parent) {
        if (!p.status.running.contains(node)) {
          p.status.running.add(node);
        }
      }
      return;
    }
    if (resource.isPrimitive() && status.running.size() > 1) {
      handleMultiple(resource);
    }
    if (resource.parent != null) {
      addRunning(resource.parent, node, false);
    }
  }

  private static void weigh(Resource resource, Node node, boolean failed) {
    int priority = resource.priority();
    if (priority != 0 && !failed) {
      boolean promoted = resource.status.role == Role.PROMOTED;
      int weight = promoted ? priority + 1 : priority;
      node.priority += weight;
      hosts(node).forEach(host -> host.priority += weight);
    }
  }

  /** The nodes that host a guest. For fencing priority, they count the guest's resources too. */
  private static List<Node> hosts(Node node) {
    Resource connection = node.isGuest() ? node.connection : null;
    Resource container = connection == null ? null : connection.container;
    return container == null ? List.of() : container.status.running;
  }

  private void handleMultiple(Resource resource) {
    switch (resource.multipleActive()) {
      case STOP_ONLY ->
          cluster.bans.add(
              ScoreChangeFromHistory.ofResults(resource, null, "it was active on several nodes"));
      case BLOCK -> {
        block(resource);
        Resource parent = resource.parent;
        if (parent != null
            && parent.isGroup()
            && parent.multipleActive() == Resource.MultipleActive.BLOCK) {
          parent.children.forEach(ResourceStateFromHistory::block);
        }
      }
      case STOP_START, STOP_UNEXPECTED -> {
        // The resource is active on several nodes. A later phase plans the stops that resolve this.
      }
    }
  }

  private static void block(Resource resource) {
    resource.status.managed = false;
    resource.status.blocked = true;
  }
}
