package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the ticket constraints, and stops, demotes or freezes resources that lack a ticket. */
final class TicketReader {

  private final ClusterReader cluster;
  private final boolean restricts;
  private final Map<String, Resource> byConfigId = new LinkedHashMap<>();

  /** With {@code restricts} false, a missing ticket is recorded, but stops or demotes nothing. */
  TicketReader(ClusterReader cluster, boolean restricts) {
    this.restricts = restricts;
    this.cluster = cluster;
  }

  private enum LossPolicy {
    STOP,
    DEMOTE,
    FENCE,
    FREEZE
  }

  private record Need(ClusterState.Ticket ticket, Role role, LossPolicy policy, String id) {}

  void read() {
    List<Element> constraints =
        cluster
            .configuration
            .child("constraints")
            .map(section -> section.children("rsc_ticket"))
            .orElse(ImmutableList.of());
    if (constraints.isEmpty()) {
      return;
    }
    cluster.resources.forEach(resource -> byConfigId.putIfAbsent(resource.configId, resource));
    for (Element constraint : constraints) {
      String name = constraint.attribute("ticket", "");
      ClusterState.Ticket ticket = cluster.tickets.get(name);
      if (ticket == null) {
        ticket = new ClusterState.Ticket(name, false, false);
      }
      read(constraint, ticket);
    }
  }

  private void read(Element constraint, ClusterState.Ticket ticket) {
    if (constraint.has("rsc")) {
      Need need = need(constraint, ticket, constraint.attribute("rsc-role", ""));
      for (Resource resource : resources(constraint.attribute("rsc", ""))) {
        apply(resource, need);
      }
    }
    for (Element set : constraint.children("resource_set")) {
      Need need = need(constraint, ticket, set.attribute("role", ""));
      for (Element reference : set.children("resource_ref")) {
        for (Resource resource : resources(reference.id())) {
          apply(resource, need);
        }
      }
    }
  }

  private Need need(Element constraint, ClusterState.Ticket ticket, String roleText) {
    // The role "Started" means any active role. UNKNOWN stands for that here.
    Role role = Role.parse(roleText).filter(named -> named != Role.STARTED).orElse(Role.UNKNOWN);
    LossPolicy policy =
        switch (constraint.attribute("loss-policy", "")) {
          case "fence" -> cluster.options.fencing() ? LossPolicy.FENCE : LossPolicy.STOP;
          case "freeze" -> LossPolicy.FREEZE;
          case "demote" -> LossPolicy.DEMOTE;
          case "stop" -> LossPolicy.STOP;
          default -> role == Role.PROMOTED ? LossPolicy.DEMOTE : LossPolicy.STOP;
        };
    return new Need(ticket, role, policy, constraint.id());
  }

  private List<Resource> resources(String id) {
    List<Resource> found = new ArrayList<>();
    Resource one = resource(id);
    if (one != null) {
      found.add(one);
    } else if (cluster.defined.tags().containsKey(id)) {
      cluster.defined.tags().get(id).stream()
          .map(this::resource)
          .filter(java.util.Objects::nonNull)
          .forEach(found::add);
    }
    return found;
  }

  private @org.jspecify.annotations.Nullable Resource resource(String id) {
    Resource exact = cluster.resourcesById.get(id);
    if (exact != null) {
      return exact;
    }
    Resource cloned = byConfigId.get(id);
    return cloned == null ? null : cloned.top();
  }

  private void apply(Resource resource, Need need) {
    if (restricts
        && need.role == Role.PROMOTED
        && (!need.ticket.granted() || need.ticket.standby())) {
      cluster.promotionForbidden.add(resource);
    }
    if (!resource.children.isEmpty()) {
      resource.children.forEach(child -> apply(child, need));
      return;
    }
    resource.status.lacksTicket |= !need.ticket.granted() || need.ticket.standby();
    if (!restricts) {
      return;
    }
    boolean stops = need.role != Role.PROMOTED || need.policy == LossPolicy.STOP;
    String name = "ticket '" + need.ticket.id() + "'";
    if (!need.ticket.granted() && !resource.status.running.isEmpty()) {
      lose(resource, need, name);
    } else if (!need.ticket.granted()) {
      if (stops) {
        ban(resource, name + " is not granted");
      }
    } else if (need.ticket.standby() && stops) {
      ban(resource, name + " is in standby");
    }
  }

  private void lose(Resource resource, Need need, String name) {
    boolean concerned = need.role == Role.UNKNOWN || need.role == resource.status.role;
    switch (need.policy) {
      case STOP -> ban(resource, name + " was lost");
      case DEMOTE -> {
        if (need.role != Role.PROMOTED) {
          ban(resource, name + " was lost");
        }
      }
      case FENCE -> {
        if (concerned) {
          ban(resource, name + " was lost");
          for (Node node : List.copyOf(resource.status.running)) {
            cluster.fence(node, FenceCause.TICKET_LOST);
          }
        }
      }
      case FREEZE -> {
        if (concerned) {
          resource.status.managed = false;
          resource.status.blocked = true;
        }
      }
    }
  }

  private void ban(Resource resource, String reason) {
    cluster.bans.add(new ScoreChangeFromHistory(resource, null, -Score.INFINITY, reason));
  }
}
