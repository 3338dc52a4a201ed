package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionTable;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The mutable actions, flags and links of the ordering phase. */
final class ActionGraph {

  /** Up to this number of links, a linear search is faster than a hash table. */
  private static final int FEW = 8;

  final Actions actions;
  final List<Ordering> orderings;
  final Flags flags = new Flags();
  final ActionReasons reasons = new ActionReasons(flags);
  final Set<Resource> withdrawn = new LinkedHashSet<>();

  /** The notification variables of actions. */
  final Map<Action, Map<String, String>> told = new LinkedHashMap<>();

  /** The notification rounds in the ledger; empty unless this is a live plan. */
  final Optional<NotificationRounds> rounds;

  final Map<Action, LedgerStep> ledgerSteps = new LinkedHashMap<>();
  final SetMultimap<Action, String> marks = LinkedHashMultimap.create();

  private final ActionTable table;
  private final List<Action> all = new ArrayList<>();
  private final List<List<ActionLink>> before = new ArrayList<>();
  private final List<List<ActionLink>> after = new ArrayList<>();
  private final ActionPairRelations pairs = new ActionPairRelations();
  private long links;
  private long followed;
  private long walked;

  /** For each {@code Resource.index()}: stand-ins for missing actions that orderings name. */
  private final List<List<Action>> placeholders;

  ActionGraph(
      Actions actions, List<Ordering> orderings, Optional<LedgerEntriesForPlanning> underWay) {
    this.actions = actions;
    this.orderings = orderings;
    this.table = actions.table();
    this.placeholders =
        new ArrayList<>(Collections.nCopies(actions.cluster().resources().size(), List.of()));
    table.all().forEach(this::include);
    this.rounds = underWay.map(entries -> new NotificationRounds(this, entries));
  }

  private void include(Action action) {
    all.add(action);
    before.add(List.of());
    after.add(List.of());
    flags.add(action);
    reasons.add(action);
  }

  List<Action> all() {
    return all;
  }

  List<ActionLink> before(Action action) {
    return before.get(action.index());
  }

  List<ActionLink> after(Action action) {
    return after.get(action.index());
  }

  List<Action> find(Resource resource, Task task) {
    return find(resource, task.word(), 0);
  }

  List<Action> find(Resource resource, String operation, long interval) {
    List<Action> found = table.of(resource, operation, interval);
    if (found.isEmpty()) {
      Action placeholder = placeholder(resource, operation, interval);
      return placeholder == null ? found : ImmutableList.of(placeholder);
    }
    return found;
  }

  private @Nullable Action placeholder(Resource resource, String operation, long interval) {
    for (Action action : placeholders.get(resource.index())) {
      if (action.interval() == interval && action.operation().equals(operation)) {
        return action;
      }
    }
    return null;
  }

  @Nullable Action first(Resource resource, Task task, @Nullable Node node) {
    return first(resource, task.word(), node);
  }

  @Nullable Action first(Resource resource, String operation, @Nullable Node node) {
    Action found = table.first(resource, operation, 0, node);
    if (found != null || node != null) {
      return found;
    }
    return placeholder(resource, operation, 0);
  }

  List<Action> of(Resource resource) {
    List<Action> found = table.of(resource);
    found.addAll(placeholders.get(resource.index()));
    return found;
  }

  /** Adds an optional, unrunnable stand-in for a missing action that an ordering names. */
  Action addPlaceholder(Resource resource, String operation, long interval) {
    Action action = new Action(all.size(), Action.Name.of(resource, operation, interval), null);
    include(action);
    flags.clear(action, Flags.RUNNABLE);
    if (actions.cluster().isForLivePlan()
        && action.activates()
        && resource.isPrimitive()
        && !actions.assignment().managed(resource)) {
      flags.cancel(action);
    }
    List<Action> others = placeholders.get(resource.index());
    if (others.isEmpty()) {
      others = new ArrayList<>(2);
      placeholders.set(resource.index(), others);
    }
    others.add(action);
    return action;
  }

  /** Adds an action that the earlier phases could not know, such as a notification. */
  Action add(Action.Name name, @Nullable Node node, Map<String, String> meta, int priority) {
    Action action = new Action(all.size(), name, node, meta, priority);
    include(action);
    return action;
  }

  void tell(Action action, Map<String, String> variables) {
    told.computeIfAbsent(action, _ -> new LinkedHashMap<>()).putAll(variables);
  }

  void countFollowed() {
    followed++;
  }

  void countWalked() {
    walked++;
  }

  OrderingStatistics effort() {
    return new OrderingStatistics(all.size(), links, followed, walked);
  }

  /** Links two actions; false if they are linked in the same way already. */
  boolean link(Action first, Action then, int relations) {
    if (relations == 0 || first == then || !isNew(first, then, relations)) {
      return false;
    }
    links++;
    ActionLink link = new ActionLink(first, then, relations);
    add(after, first, link);
    add(before, then, link);
    return true;
  }

  /** Whether the link is not a duplicate. Short lists are scanned; long ones use a hash table. */
  private boolean isNew(Action first, Action then, int relations) {
    List<ActionLink> out = after(first);
    List<ActionLink> in = before(then);
    if (out.size() < FEW || in.size() < FEW) {
      return !beginsWith(out.size() < in.size() ? out : in, first, then, relations);
    }
    return !beginsWith(out, first, then, relations)
        && !beginsWith(in, first, then, relations)
        && pairs.add(first.index(), then.index(), relations);
  }

  private static boolean beginsWith(
      List<ActionLink> links, Action first, Action then, int relations) {
    for (int i = 0; i < Math.min(FEW, links.size()); i++) {
      ActionLink link = links.get(i);
      if (link.first == first && link.then == then && (link.asked & relations) != 0) {
        return true;
      }
    }
    return false;
  }

  /** Adds a link. To save memory, an {@code ArrayList} is created only for a second link. */
  private static void add(List<List<ActionLink>> lists, Action action, ActionLink link) {
    List<ActionLink> links = lists.get(action.index());
    switch (links.size()) {
      case 0 -> lists.set(action.index(), ImmutableList.of(link));
      case 1 -> lists.set(action.index(), new ArrayList<>(List.of(links.getFirst(), link)));
      default -> links.add(link);
    }
  }

  /** A primitive's current role. For a collective, returns the most active role of any part. */
  Role greatestRole(Resource resource) {
    if (resource.isPrimitive()) {
      return actions.assignment().role(resource);
    }
    Role greatest = Role.UNKNOWN;
    for (Resource child : resource.children()) {
      Role role = greatestRole(child);
      greatest = role.compareTo(greatest) > 0 ? role : greatest;
    }
    return greatest;
  }
}
