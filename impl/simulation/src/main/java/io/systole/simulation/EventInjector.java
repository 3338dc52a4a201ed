package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Lets events happen to a recorded cluster, and undoes those that last. */
final class EventInjector {

  private final RecordedCluster cluster;
  private final Layout layout;
  private final NodeEvents nodes;
  private final AdminEvents admin;
  private final Set<Event.Type> happened = EnumSet.noneOf(Event.Type.class);

  EventInjector(RecordedCluster cluster) {
    this.cluster = cluster;
    this.layout = cluster.layout();
    this.nodes = new NodeEvents(cluster);
    this.admin = new AdminEvents(cluster);
  }

  /** Returns whether the event had anything to act on. */
  boolean inject(Event event) {
    cluster.recorder().note("EVENT " + event);
    boolean acted = act(event.type(), event.subject());
    if (acted) {
      happened.add(event.type());
    }
    return acted;
  }

  /** The types of the events that have acted since the last call. */
  Set<Event.Type> takeHappened() {
    Set<Event.Type> types = Sets.immutableEnumSet(happened);
    happened.clear();
    return types;
  }

  /** Brings all machines back, undoes all lasting edits and grants the ticket. */
  void mend() {
    nodes.mend();
    admin.mend();
  }

  /**
   * Mends, cleans up if a failure may wait for that, and runs until all resources work. Ends the
   * run if an edit was never taken, since its event then had no effect.
   */
  void settle() {
    mend();
    if (layout.service(Layout.APP).is(Service.Trait.AWAITS_CLEANUP)
        || layout.has(Feature.FATAL_STARTS)) {
      cluster.awaitQuiet();
      admin.cleanUp("");
      // A monitor may report its failure again: it ran during the clean-up, or after an expiry.
      cluster.runFor(Duration.ofSeconds(layout.has(Feature.FAILURE_TIMEOUT) ? 10 : 1));
      if (cluster.cib().stream()
          .flatMap(Element::descendants)
          .anyMatch(EventInjector::isFailedMonitor)) {
        cluster.runFor(Duration.ofSeconds(1));
        admin.cleanUp("");
      }
    }
    if (layout.has(Feature.HOLDS)) {
      cluster.awaitQuiet();
      admin.release(layout.service(Layout.APP));
    }
    cluster.awaitRest();
    admin.checkAllTaken();
  }

  private static boolean isFailedMonitor(Element entry) {
    return entry.id().endsWith("_last_failure_0") && !entry.attribute("interval", "0").equals("0");
  }

  void grant() {
    admin.ticket(true);
  }

  void move(Service service, String comparison, String node) {
    admin.move(service, comparison, node);
  }

  private boolean act(Event.Type type, String subject) {
    Simulation run = cluster.run();
    return switch (type) {
      case NONE -> true;
      case JOIN -> nodes.join(run.node(subject));
      case LEAVE -> nodes.leave(run.node(subject));
      case LOSE -> nodes.lose(subject);
      case STRAND -> nodes.strand(run.node(subject));
      case LOSE_HOST ->
          nodes.lose(cluster.recorder().lastHost(subject).orElse(layout.host(subject)));
      case QUORUM, POWER_CUT -> nodes.loseAllBut(subject);
      case RESTART_ALL -> nodes.restartAll();
      case KILL_CONTROLLER -> nodes.kill(subject, Role.CONTROLLER);
      case KILL_EXECUTOR -> nodes.kill(subject, Role.EXECUTOR);
      case KILL_CIB -> nodes.kill(subject, Role.CIB);
      case KILL_SCHEDULER -> nodes.kill(subject, Role.SCHEDULER);
      case KILL_REMOTE -> nodes.killRemote(subject);
      case END_REMOTE -> nodes.endRemote(subject);
      case REFRESH -> admin.refresh(subject);
      case CLEANUP -> admin.cleanUp(subject);
      case ATTRIBUTE -> admin.attribute();
      case PARAMETER -> admin.parameter(layout.service(subject), Kind.PARAMETER);
      case RELOAD -> admin.parameter(layout.service(subject), Kind.RELOADABLE);
      case MOVE -> admin.move(layout.lead(), "eq", subject);
      case EVICT -> admin.move(layout.lead(), "ne", subject);
      case MOVE_MACHINE ->
          admin.move(layout.service(Layout.machineOf(layout.source())), "eq", subject);
      case MAINTENANCE -> admin.maintenance();
      case NODE_MAINTENANCE -> admin.nodeMode(Kind.MAINTENANCE, subject);
      case STANDBY -> admin.nodeMode(Kind.STANDBY, subject);
      case DISABLE -> admin.override(layout.service(subject), Kind.DISABLED, LayoutCib.DISABLED);
      case UNMANAGE ->
          admin.override(layout.service(subject), Kind.MAINTENANCE, "is-managed=false");
      case REVOKE -> admin.ticket(false);
      case DELETE -> admin.delete(layout.service(subject));
      case REFRESH_DELETE -> admin.refresh(subject) && admin.delete(layout.service(subject));
      case MEND -> {
        mend();
        yield true;
      }
      case BREAK -> breakDown(layout.service(subject));
      case FAIL -> cluster.agents().hasFailedAnyCall();
    };
  }

  boolean kill(String node, Role role) {
    return nodes.kill(node, role);
  }

  /** Of a clone the promoted instance breaks, or else the first one. */
  private boolean breakDown(Service service) {
    World world = cluster.run().cluster().world();
    for (boolean promoted : List.of(true, false)) {
      for (Service instance : layout.instances(service)) {
        String role = Service.promoted(instance.id());
        ImmutableSortedSet<NodeName> on = world.runningOn(promoted ? role : instance.id());
        if (!on.isEmpty()) {
          NodeName node = on.first();
          cluster
              .recorder()
              .happened(Kind.FAILURE, instance.id(), Span.at(cluster.recorder().now()));
          // An administrator chooses on-fail=demote for failures that a demotion repairs.
          if (!promoted || !layout.isOfApp(service) || !layout.has(Feature.ON_FAIL_DEMOTE)) {
            world.runs(node, instance.id(), false);
          }
          world.runs(node, role, false);
          return true;
        }
      }
    }
    return false;
  }
}
