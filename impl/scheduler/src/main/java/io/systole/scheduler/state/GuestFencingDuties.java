package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;

/**
 * Reads the ledger's duties to fence guest nodes. A guest must be fenced when its connection fails.
 * After the connection has been stopped, only the duty shows that the fencing is still needed. The
 * duty applies even if no resource runs in the guest.
 */
final class GuestFencingDuties {
  private GuestFencingDuties() {}

  /**
   * Marks the guests that still have to be fenced. Call this after reading the hosts' histories,
   * and before reading the histories of unreachable guests.
   */
  static void read(ClusterReader cluster) {
    if (!cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        || cluster.nodes.stream().noneMatch(Node::isGuest)) {
      return;
    }
    ImmutableList<Duty> duties =
        DutySection.read(cluster.status).stream()
            .filter(duty -> duty.task() == Duty.Kind.FENCE)
            .collect(ImmutableList.toImmutableList());
    for (Node guest : cluster.nodes) {
      if (duties.stream().anyMatch(duty -> isOpen(duty, guest))) {
        guest.isOwedFencing = true;
        cluster.fence(guest, FenceCause.CONNECTION_FAILED);
      }
    }
  }

  private static boolean isOpen(Duty duty, Node guest) {
    Resource connection = guest.connection;
    Resource machine = connection == null ? null : connection.container;
    Node host = machine == null ? null : machine.status.onlyRunning();
    return connection != null
        && machine != null
        && host != null
        && connection.status.role == Role.STOPPED
        && duty.resource().equals(machine.nameOnNodes())
        && duty.lastCall().equals(machine.status.lastCall(host).map(HistoryEntry::call).orElse(""));
  }
}
