package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNameResolver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The ledger's entries for one task of a clone: pre-notifications, operations, post-notifications.
 *
 * @param owner the clone
 * @param entries the finished and the running operations, but not those whose result was lost
 */
record NotificationRound(Resource owner, Task task, List<LedgerEntry> entries) {
  /** The tasks with notifications, in the order in which a plan runs them. */
  static final ImmutableList<Task> TASKS =
      ImmutableList.of(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE);

  private static final Splitter WORDS = Splitter.on(' ').omitEmptyStrings();

  /** Identifies an instance by name and node, since anonymous instances change their numbers. */
  record Place(String name, String node) {
    static Place of(LedgerEntry intent) {
      return new Place(intent.call().resource(), intent.call().node().value());
    }

    static Place of(Action action) {
      return new Place(
          requireNonNull(action.resource()).nameOnNodes(), requireNonNull(action.node()).name());
    }
  }

  static Task taskOf(LedgerEntry intent) {
    return intent.call().is(Task.NOTIFY)
        ? Task.of(intent.meta("notify_operation"))
        : intent.call().task();
  }

  Stream<LedgerEntry> notifications(String type) {
    return entries.stream()
        .filter(one -> one.call().is(Task.NOTIFY) && one.meta("notify_type").equals(type));
  }

  /** Reads from a notification's variables which instances perform the task. Values are ids. */
  Map<Place, String> announced(UnaryOperator<String> variables) {
    return listed(task.word(), variables);
  }

  /** Whether more instances can join this task: nothing failed, and no post-notification began. */
  boolean isOpen() {
    return notifications("post").findAny().isEmpty()
        && entries.stream().noneMatch(one -> one.stage() == LedgerEntry.Stage.FAILED);
  }

  /** The instances that were active when this notification round began, and were fenced since. */
  Map<Place, String> lost(Predicate<Place> gone) {
    Map<Place, String> active = listed("active");
    if (task != Task.DEMOTE) {
      active.keySet().removeAll(listed(Task.STOP.word()).keySet());
    }
    active.keySet().removeIf(place -> !gone.test(place) || hasFailed(place));
    return active;
  }

  /** Whether {@code receiver} has had a pre-notification that lists all {@code subjects}. */
  boolean hasAnnounced(Set<Place> subjects, Place receiver) {
    return notifications("pre")
        .anyMatch(sent ->
            Place.of(sent).equals(receiver)
                && announced(sent::meta).keySet().containsAll(subjects));
  }

  boolean hasReached(Place place) {
    return entries.stream().anyMatch(one -> Place.of(one).equals(place));
  }

  private boolean hasFailed(Place place) {
    return entries.stream()
        .anyMatch(one -> one.stage() == LedgerEntry.Stage.FAILED && Place.of(one).equals(place));
  }

  /** Reads an instance list from the agents' variables, such as {@code notify_active_resource}. */
  Map<Place, String> listed(String list) {
    Map<Place, String> all = new LinkedHashMap<>();
    entries.stream()
        .map(one -> one.details().meta())
        .distinct()
        .forEach(
            meta -> listed(list, name -> meta.getOrDefault(name, "")).forEach(all::putIfAbsent));
    return all;
  }

  private Map<Place, String> listed(String list, UnaryOperator<String> variables) {
    List<String> ids = WORDS.splitToList(variables.apply("notify_" + list + "_resource"));
    List<String> nodes = WORDS.splitToList(variables.apply("notify_" + list + "_uname"));
    Map<Place, String> all = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(ids.size(), nodes.size()); i++) {
      String id = ids.get(i);
      all.put(
          new Place(owner.unique() ? id : LedgerNameResolver.withoutNumber(id), nodes.get(i)), id);
    }
    return all;
  }

  /** The instances that have performed the task. A fencing counts as a stop or demotion. */
  Map<Place, String> reached(Predicate<Place> gone) {
    Map<Place, String> announced = listed(task.word());
    Map<Place, String> reached = new LinkedHashMap<>();
    if (task == Task.STOP || task == Task.DEMOTE) {
      reached.putAll(Maps.filterKeys(announced, gone::test));
    }
    for (LedgerEntry operation : entries) {
      if (operation.call().is(task)) {
        Place place = Place.of(operation);
        reached.put(place, announced.getOrDefault(place, place.name));
      }
    }
    return reached;
  }

  /**
   * Builds the variables that an agent receives with a pre- or post-notification. As in Pacemaker,
   * they describe the clone as it was before the first pre-notification. If the ledger lacks that
   * state, they describe the present state.
   */
  Map<String, String> variables(String type, Map<Place, String> reached, OrderedActions ordered) {
    Map<String, String> all =
        new TreeMap<>(
            entries.stream()
                .<Map<String, String>>map(one -> one.details().meta())
                .filter(meta -> meta.containsKey("notify_all_uname"))
                .findFirst()
                .orElseGet(() -> ordered.notificationVariables(owner)));
    all.keySet().removeIf(name -> !name.startsWith("notify_"));
    List<Map.Entry<Place, String>> sorted =
        reached.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
    all.put(
        "notify_" + task + "_resource",
        String.join(" ", Lists.transform(sorted, Map.Entry::getValue)));
    all.put(
        "notify_" + task + "_uname",
        String.join(" ", Lists.transform(sorted, one -> one.getKey().node)));
    all.put("notify_type", type);
    all.put("notify_operation", task.word());
    all.put("notify_key_type", type);
    all.put(
        "notify_key_operation",
        (type.equals("post") ? CollectiveActions.completion(task) : task).word());
    return all;
  }
}
