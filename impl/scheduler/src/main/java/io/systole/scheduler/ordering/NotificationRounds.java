package io.systole.scheduler.ordering;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.systole.cib.NodeState;
import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.ordering.NotificationRound.Place;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import io.systole.scheduler.underway.LedgerNameResolver;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the progress of the clones' notification rounds from the ledger. */
final class NotificationRounds {

  private final ActionGraph graph;
  private final ClusterState cluster;
  private final LedgerEntriesForPlanning underWay;
  private final LedgerNameResolver subjects;
  private final Supplier<List<Duty>> duties;

  NotificationRounds(ActionGraph graph, LedgerEntriesForPlanning underWay) {
    this.graph = graph;
    this.cluster = graph.actions.cluster();
    this.underWay = underWay;
    this.subjects = new LedgerNameResolver(cluster);
    this.duties =
        Suppliers.memoize(
            () -> Duties.stored(cluster).stream().filter(one -> one.task().notifies()).toList());
  }

  static Duty.Kind notification(Task task) {
    return task == Task.STOP ? Duty.Kind.NOTIFY_STOP : Duty.Kind.NOTIFY_DEMOTE;
  }

  NotificationRound of(Resource clone, Task task) {
    return new NotificationRound(
        clone,
        task,
        clone
            .primitives()
            .map(Resource::nameOnNodes)
            .distinct()
            .flatMap(name -> underWay.entriesOf(name).stream())
            .filter(one -> one.kept() && (underWay.succeeds(one) || hasFailed(one)))
            .filter(one -> NotificationRound.taskOf(one) == task)
            .sorted(Comparator.comparing(LedgerEntry::key))
            .toList());
  }

  /** Whether a role change failed on an online node. Pacemaker post-notifies of failures too. */
  private boolean hasFailed(LedgerEntry intent) {
    Node node = cluster.node(intent.call().node().value());
    return intent.stage() == LedgerEntry.Stage.FAILED
        && intent.call().changesRole()
        && node != null
        && node.online();
  }

  /**
   * The fenced instances, with their ids, whose demotion or stop has not been notified yet. They
   * are found in the ledger, since the fencing has erased their histories.
   */
  Map<Place, String> fenced(Resource clone, Task task) {
    Map<Place, String> fenced = new LinkedHashMap<>();
    if (task == Task.STOP) {
      Stream.of(Task.DEMOTE, Task.START, Task.PROMOTE)
          .forEach(other ->
              fenced.putAll(of(clone, other).lost(place -> isGone(place) && !isLeftBehind(place))));
      fenced.keySet().removeAll(of(clone, task).listed(task.word()).keySet());
      fenced.keySet().removeAll(of(clone, task).reached(this::isGone).keySet());
    }
    for (Duty duty : duties.get()) {
      Resource instance = subjects.named(duty.resource()).stream().findFirst().orElse(null);
      Node node = cluster.node(duty.node().value());
      if (duty.task() == notification(task)
          && instance != null
          && instance.isWithin(clone)
          && node != null
          && !subjects.runs(instance.nameOnNodes(), node)) {
        fenced.put(new Place(instance.nameOnNodes(), node.name()), duty.resource());
      }
    }
    return fenced;
  }

  /** The fenced instances whose stop or demotion still lacks its post-notification. */
  Map<Place, String> fencedOrAnnounced(Resource clone, Task task) {
    NotificationRound round = of(clone, task);
    Map<Place, String> all = fenced(clone, task);
    if (round.isOpen()) {
      all.putAll(
          Maps.filterKeys(
              round.listed(task.word()),
              place ->
                  isGone(place)
                      && !round.hasReached(place)
                      && !LedgerNameResolver.isReachable(cluster.node(place.node()))));
    }
    return all;
  }

  /** Whether an unmanaged instance was left on its node when that node shut down cleanly. */
  private boolean isLeftBehind(Place place) {
    Node node = cluster.node(place.node());
    return node != null
        && !node.online()
        && !node.expectedUp()
        && subjects.named(place.name()).stream().noneMatch(one -> one.status().managed())
        && NodeState.all(cluster.cib()).stream()
            .map(NodeState::element)
            .filter(state -> state.id().equals(node.id()))
            .flatMap(Element::descendants)
            .anyMatch(one -> one.is("lrm_resource") && one.id().equals(place.name()));
  }

  /** Whether an instance is lost: it is not known to run, and no probe can still find it. */
  boolean isGone(Place place) {
    Node node = cluster.node(place.node());
    return node == null
        || (!subjects.runs(place.name(), node)
            && (!node.online()
                || subjects.named(place.name()).stream()
                    .map(one -> graph.first(one, Task.MONITOR, node))
                    .noneMatch(probe -> probe != null && graph.flags.has(probe, Flags.RUNNABLE))));
  }
}
