package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.NotificationRound.Place;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the current role and node of a clone's instances, and their planned actions. */
final class NotificationLists {

  private final ActionGraph graph;
  private final Resource clone;
  private final Map<String, List<Entry>> lists = new LinkedHashMap<>();

  private record Entry(String id, @Nullable Node node) {
    String nodeId() {
      return node == null ? "" : node.id();
    }
  }

  NotificationLists(ActionGraph graph, Resource clone) {
    this.graph = graph;
    this.clone = clone;
    for (Resource instance : clone.children()) {
      collect(instance);
    }
    graph.rounds.ifPresent(this::addFenced);
  }

  /** Adds the instances that an earlier plan has fenced to the lists of demotions and stops. */
  private void addFenced(NotificationRounds rounds) {
    Map<Place, String> promoted = rounds.fencedOrAnnounced(clone, Task.DEMOTE);
    // Normally, also list fenced instances whose stop has had only its pre-notification. A demotion
    // makes the notifications of stops begin anew, so leave those instances out then.
    Map<Place, String> stopped =
        any(Task.DEMOTE) || !promoted.isEmpty()
            ? rounds.fenced(clone, Task.STOP)
            : rounds.fencedOrAnnounced(clone, Task.STOP);
    promoted.forEach((place, id) ->
        note(Task.DEMOTE.word(), new Entry(id, graph.actions.cluster().node(place.node()))));
    stopped.forEach((place, id) -> {
      Entry entry = new Entry(id, graph.actions.cluster().node(place.node()));
      note(Task.STOP.word(), entry);
      note("active", entry);
      lists.getOrDefault("inactive", new ArrayList<>()).remove(new Entry(id, null));
      if (clone.promotable()) {
        note(promoted.containsKey(place) ? "promoted" : "unpromoted", entry);
      }
    });
  }

  boolean any(Task task) {
    return lists.containsKey(task.word());
  }

  Map<String, String> keys() {
    Map<String, String> keys = new LinkedHashMap<>();
    for (Task task : List.of(Task.STOP, Task.START, Task.DEMOTE, Task.PROMOTE)) {
      put(keys, task.word(), task.word());
    }
    put(keys, "active", "active");
    put(keys, "unpromoted", "unpromoted");
    put(keys, "slave", "unpromoted");
    put(keys, "promoted", "promoted");
    put(keys, "master", "promoted");
    put(keys, "inactive", "inactive");
    keys.remove("notify_inactive_uname");
    List<String> available = new ArrayList<>();
    List<String> all = new ArrayList<>();
    for (Node node : graph.actions.cluster().nodes()) {
      all.add(node.name());
      boolean listed = graph.actions.assignment().scores(clone).has(node.index());
      if (listed && !graph.actions.isNeverOn(clone, node)) {
        available.add(node.name());
      }
    }
    keys.put("notify_available_uname", text(available));
    keys.put("notify_all_uname", text(all));
    if (clone.meta("container-attribute-target").filter(t -> t.equals("host")).isPresent()) {
      keys.put("notify_all_hosts", text(hosts()));
    }
    return keys;
  }

  /** The names of all nodes, with each guest replaced by its host. */
  private List<String> hosts() {
    List<String> hosts = new ArrayList<>();
    for (Node node : graph.actions.cluster().nodes()) {
      Resource connection = node.isGuest() ? node.connection() : null;
      Resource container = connection == null ? null : connection.container();
      List<Node> running = container == null ? List.of(node) : container.status().running();
      hosts.add(running.isEmpty() ? node.name() : running.getFirst().name());
    }
    return hosts;
  }

  private void put(Map<String, String> keys, String name, String list) {
    List<String> resources = new ArrayList<>();
    List<String> nodes = new ArrayList<>();
    List<Entry> entries = new ArrayList<>(lists.getOrDefault(list, List.of()));
    entries.sort(Comparator.comparing(Entry::id).thenComparing(Entry::nodeId));
    // If an instance runs on several nodes, a live plan lists them all; Pacemaker lists only one.
    boolean live = graph.actions.cluster().isForLivePlan();
    for (Entry entry : ImmutableSet.copyOf(entries)) {
      if (!live && !resources.isEmpty() && entry.id.equals(resources.getLast())) {
        continue;
      }
      resources.add(entry.id);
      Node node = entry.node;
      if (node != null) {
        nodes.add(node.name());
      }
    }
    keys.put("notify_" + name + "_resource", text(resources));
    keys.put("notify_" + name + "_uname", text(nodes));
  }

  private static String text(List<String> names) {
    return names.isEmpty() ? " " : String.join(" ", names);
  }

  private void collect(Resource resource) {
    if (!resource.isPrimitive()) {
      resource.children().forEach(this::collect);
      return;
    }
    List<Node> running = resource.status().running();
    Entry entry = new Entry(resource.id(), running.isEmpty() ? null : running.get(0));
    Role role = graph.actions.assignment().role(resource);
    switch (role) {
      case STOPPED -> note("inactive", entry);
      case STARTED -> note("active", entry);
      case UNPROMOTED -> {
        note("unpromoted", entry);
        note("active", entry);
      }
      case PROMOTED -> {
        note("promoted", entry);
        note("active", entry);
      }
      case UNKNOWN -> {
        // Instances with an unknown role are in no list.
      }
    }
    for (Action action : graph.of(resource)) {
      Node node = action.node();
      if (node == null || graph.flags.has(action, Flags.OPTIONAL)) {
        continue;
      }
      // Outside live plans, imitate Pacemaker: agents are notified even of a blocked stop on an
      // unclean node.
      boolean fenced =
          action.is(Task.STOP)
              && graph.actions.conditions().unclean(node)
              && !graph.actions.cluster().isForLivePlan();
      // A live plan lists no action of an unmanaged resource. Pacemaker lists such a resource's
      // demotion, although the demotion never runs.
      boolean untouchable =
          graph.actions.cluster().isForLivePlan() && !graph.actions.assignment().managed(resource);
      if (untouchable || (!fenced && !graph.flags.has(action, Flags.RUNNABLE))) {
        continue;
      }
      switch (action.task()) {
        case START, STOP, PROMOTE, DEMOTE ->
            note(action.operation(), new Entry(resource.id(), node));
        default -> {
          // Other tasks do not appear in the notification lists.
        }
      }
    }
  }

  private void note(String list, Entry entry) {
    lists.computeIfAbsent(list, l -> new ArrayList<>()).add(entry);
  }
}
