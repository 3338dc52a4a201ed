package io.systole.scheduler.state;

import io.systole.cib.NodeState;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the status section: tickets, the nodes' conditions, and their histories. */
final class StatusReader {

  private final ClusterReader cluster;
  private final HistoryReader histories;

  StatusReader(ClusterReader cluster) {
    this.cluster = cluster;
    this.histories = new HistoryReader(cluster);
  }

  void read() {
    readTickets();
    Map<Node, Element> states = new LinkedHashMap<>();
    for (Element state : cluster.status.children(NodeState.TAG)) {
      Node node = cluster.nodesById.get(state.id());
      if (node == null) {
        node = cluster.node(state.attribute("uname", ""));
      }
      if (node != null) {
        states.put(node, state);
      }
    }
    states.forEach(this::readCondition);
    readHistories(states);
    histories.conclude();
    for (Resource resource : cluster.resources) {
      if (resource.status.mustStop && !resource.status.running.isEmpty()) {
        resource.status.requireStop(resource.status.running.getFirst());
      }
    }
  }

  private void readTickets() {
    cluster
        .status
        .child("tickets")
        .ifPresent(t -> {
          for (Element ticket : t.children("ticket_state")) {
            cluster.tickets.put(
                ticket.id(),
                new ClusterState.Ticket(
                    ticket.id(),
                    Values.isTrue(ticket.attribute("granted", "false")),
                    Values.isTrue(ticket.attribute("standby", "false"))));
          }
        });
  }

  private void readAttributes(Node node, Element state) {
    for (Element section : state.children(NodeState.TRANSIENT)) {
      cluster.sets.read(
          section,
          SetKind.UTILIZATION,
          cluster.ruleInput().withNode(node.attributes),
          node.utilization);
    }
    cluster.nodeAttributes.putTransient(state, node.attributes);
  }

  private void readCondition(Node node, Element state) {
    if (!node.isMember()) {
      node.remoteWasFenced = !state.attribute("node_fenced", "0").equals("0");
      return;
    }
    boolean configuredStandby = Values.isTrue(node.attributes.getOrDefault("standby", "false"));
    readAttributes(node, state);
    node.standbyByHold =
        !configuredStandby
            && node.attributes.containsKey("fencing-hold")
            && node.attributes.getOrDefault("standby", "").equals("on");
    node.standby |= Values.isTrue(node.attributes.getOrDefault("standby", "false"));
    node.maintenance |= Values.isTrue(node.attributes.getOrDefault("maintenance", "false"));
    node.unclean = false;
    node.unseen = false;
    node.shutdown = shutdownRequested(node);
    NodeState membership = new NodeState(state);
    node.expectedUp = membership.isExpectedUp();
    node.hasForgotten = membership.hasForgotten();
    node.recordedFault = membership.fault();
    node.online =
        cluster.options.fencing() ? onlineByFencing(node, membership) : online(node, membership);
    if (!node.online || node.shutdown) {
      node.score = -Score.INFINITY;
    }
    if (!cluster.quorate && node.online && cluster.noQuorumPolicy == Options.NoQuorumPolicy.FENCE) {
      cluster.fence(node, FenceCause.NO_QUORUM);
    }
  }

  private boolean online(Node node, NodeState state) {
    long member = state.memberSince();
    long process = state.controllerSince();
    if (member <= 0) {
      return false;
    }
    if (process > 0) {
      return state.hasJoined();
    }
    if (node.expectedUp) {
      cluster.fence(node, FenceCause.UNEXPECTEDLY_DOWN);
    }
    return false;
  }

  private boolean onlineByFencing(Node node, NodeState state) {
    long member = state.memberSince();
    long process = state.controllerSince();
    if (node.shutdown) {
      return process > 0;
    }
    String join = state.join();
    if (member < 0) {
      cluster.fence(node, FenceCause.UNSEEN);
      return false;
    }
    if (join.equals("banned")) {
      cluster.fence(node, FenceCause.BANNED);
    } else if (terminates(node)) {
      if (member == 0 && process <= 0 && join.equals("down")) {
        return false;
      }
      cluster.fence(node, FenceCause.REQUESTED);
    } else if (state.isExpectedDown() || !state.element().has("expected")) {
      if (pendingTooLong(member, process)) {
        cluster.fence(node, FenceCause.JOIN_TIMEOUT);
      } else if (member > 0 || process > 0) {
        node.standby = true;
        node.pending = true;
      }
    } else if (member == 0) {
      cluster.fence(node, FenceCause.LEFT);
    } else if (process <= 0) {
      cluster.fence(node, FenceCause.CONTROLLER_LOST);
    } else if (join.equals("pending") || join.equals("down")) {
      node.standby = true;
      node.pending = true;
    } else if (!join.equals("member")) {
      cluster.fence(node, FenceCause.UNKNOWN_STATE);
    }
    return member > 0;
  }

  private static boolean terminates(Node node) {
    String value = node.attributes.getOrDefault("terminate", "");
    return Values.isTrue(value) || Values.leadingNumber(value).orElse(0) > 0;
  }

  private boolean pendingTooLong(long member, long process) {
    long timeout = cluster.options.millis(ClusterOption.NODE_PENDING_TIMEOUT) / 1000;
    return timeout > 0 && member > 1 && process <= 0 && cluster.now - member >= timeout;
  }

  /**
   * Reads the nodes' histories in the order of the status. A remote node's history is read only
   * after other histories show that the node is connected.
   */
  private void readHistories(Map<Node, Element> states) {
    boolean progress = true;
    while (progress) {
      progress = false;
      for (Map.Entry<Node, Element> entry : states.entrySet()) {
        Node node = entry.getKey();
        if (!node.historyRead && readable(node)) {
          read(node, entry.getValue());
          progress = true;
        }
      }
    }
    GuestFencingDuties.read(cluster);
    for (Map.Entry<Node, Element> entry : states.entrySet()) {
      Node node = entry.getKey();
      if (!node.historyRead && (cluster.options.fencing() || cluster.mayReconnect(node))) {
        read(node, entry.getValue());
      }
    }
    for (Node node : cluster.nodes) {
      if (node.isMember()) {
        continue;
      }
      if (node.shutdown && node.connection != null) {
        node.connection.status.nextRole = Role.STOPPED;
      }
      if (!node.historyRead) {
        connected(node);
        node.remoteRequiresReset |= states.containsKey(node) && isLostGuest(node, states.get(node));
      }
    }
  }

  /**
   * Whether a guest's history shows a resource, although its machine runs nowhere. Without fencing
   * such a guest counts as empty. A live plan still fences the guest, which erases the history.
   * Otherwise the history would count again as soon as the machine runs.
   */
  private boolean isLostGuest(Node node, Element state) {
    return cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        && node.machine()
            .filter(machine -> machine.status.managed && machine.status.running.isEmpty())
            .isPresent()
        && NodeName.isValid(node.name)
        && state.at("lrm", "lrm_resources").stream()
            .flatMap(all -> all.children("lrm_resource").stream())
            .flatMap(one -> ObservedRole.of(new NodeName(node.name), one, _ -> false).stream())
            .anyMatch(seen -> seen.role().isPresent());
  }

  private boolean readable(Node node) {
    Resource connection = node.connection;
    if (node.isMember()) {
      // Without fencing, an offline node counts as empty. Only shutdown-lock needs its history.
      return node.online
          || cluster.options.fencing()
          || cluster.options.is(ClusterOption.SHUTDOWN_LOCK);
    }
    if (connection == null) {
      return false;
    }
    boolean up = connection.status.role == Role.STARTED;
    if (node.isGuest()) {
      Resource container = connection.container;
      return up && container != null && container.status.role == Role.STARTED;
    }
    return up || cluster.options.is(ClusterOption.SHUTDOWN_LOCK);
  }

  private void read(Node node, Element state) {
    if (!node.isMember()) {
      connected(node);
      readRemoteCondition(node, state);
    }
    histories.read(node, state);
  }

  private void readRemoteCondition(Node node, Element state) {
    if (!node.remoteRequiresReset) {
      node.unclean = false;
      node.unseen = false;
    }
    readAttributes(node, state);
    node.shutdown |= shutdownRequested(node);
    node.standby |= Values.isTrue(node.attributes.getOrDefault("standby", "false"));
    Resource connection = node.connection;
    node.maintenance |=
        Values.isTrue(node.attributes.getOrDefault("maintenance", "false"))
            || (connection != null && !connection.status.managed);
    boolean off =
        !Values.isTrue(node.attributes.getOrDefault("resource-discovery-enabled", "true"));
    // Honor resource-discovery-enabled=false only on a remote node, and only with fencing off. With
    // fencing on, an unprobed node would have to be fenced to prove that nothing runs there.
    node.probesAllowed &= !off || (node.isRemote() && !cluster.options.fencing());
  }

  private static boolean shutdownRequested(Node node) {
    return Values.leadingNumber(node.attributes.getOrDefault("shutdown", "0")).orElse(0) > 0;
  }

  /**
   * Whether a fenced remote node must count as offline although its connection is "started". That
   * state is not trusted if the connection is unmanaged, or runs on an unclean host.
   */
  private boolean isStillFenced(Node node, Resource connection) {
    return node.remoteWasFenced
        && cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        && (!connection.status.managed
            || connection.status.running.stream().allMatch(host -> host.unclean));
  }

  /** Computes whether a remote node can be reached, and stores the result in the node. */
  private boolean connected(Node node) {
    Resource connection = node.connection;
    node.online = false;
    if (connection == null) {
      return false;
    }
    Resource container = connection.container;
    Node host = container == null ? null : connection.status.onlyRunning();
    node.online = connection.status.role == Role.STARTED && !isStillFenced(node, connection);
    if (node.online && connection.status.nextRole == Role.STOPPED) {
      node.shutdown = true;
    }
    if (container != null && container.status.failed) {
      node.online = false;
      node.remoteRequiresReset = true;
    } else if (connection.status.failed) {
      node.online = false;
    } else if (connection.status.role == Role.STOPPED
        || (container != null && container.status.role == Role.STOPPED)) {
      node.online = false;
      node.remoteRequiresReset = false;
    } else if (host != null && !host.online && host.unclean) {
      node.online = false;
      node.remoteRequiresReset = true;
    }
    return node.online;
  }
}
