package io.systole.scheduler.ordering;

import io.systole.cib.options.ResourceOption;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives the flags of a group's or clone's actions from those of its members. */
final class CollectiveActions {

  private static final int ALL = Flags.OPTIONAL | Flags.RUNNABLE | Flags.PSEUDO;

  private static final int ANYWHERE = -1;

  private final ActionGraph graph;
  private final ActionFlagCounts nothing = new ActionFlagCounts();

  // Caches. Searching a collective's parts again for each link would take quadratic time.
  private final Map<Action, Parts> parts = new LinkedHashMap<>();
  private final Map<Viewpoint, List<Action>> sameTask = new LinkedHashMap<>();

  /** A cache key: the indices of an action and of a node, or {@code ANYWHERE} for all nodes. */
  private record Viewpoint(int action, int node) {
    static Viewpoint of(Action action, @Nullable Node node) {
      return new Viewpoint(action.index(), node == null ? ANYWHERE : node.index());
    }
  }

  /** A cache of a collective's parts: flag counts for primitives, and the actions of groups. */
  private record Parts(
      ActionFlagCounts anywhere, Map<Node, ActionFlagCounts> byNode, List<Action> groups) {}

  CollectiveActions(ActionGraph graph) {
    this.graph = graph;
  }

  /** An action's flags. For a clone, a non-null {@code node} selects the instances to count. */
  int flagsFor(Action action, @Nullable Node node) {
    Resource resource = action.resource();
    if (resource == null) {
      return graph.flags.of(action);
    }
    int anywhere = flags(action, null);
    if (node == null || !resource.isClone()) {
      return anywhere;
    }
    // The clone's action counts as runnable if an instance's action is runnable on any node.
    return flags(action, node) | (anywhere & Flags.RUNNABLE);
  }

  int flags(Action action, @Nullable Node node) {
    Resource resource = action.resource();
    if (resource == null) {
      return graph.flags.of(action);
    }
    return switch (resource.kind()) {
      case PRIMITIVE -> graph.flags.of(action);
      case GROUP -> group(action, resource, node);
      case CLONE, BUNDLE -> clone(action, resource, node);
    };
  }

  private int group(Action action, Resource group, @Nullable Node node) {
    int flags = ALL;
    if (group.children().isEmpty()) {
      return flags;
    }
    ActionFlagCounts members = tally(action, group, node);
    Task task = partTask(action, group.children().getFirst());
    if (members.size() < group.children().size() && !task.takesDown()) {
      flags &= ~Flags.RUNNABLE;
    }
    if (members.anyNeeded()) {
      flags &= ~Flags.OPTIONAL;
      graph.flags.clear(action, Flags.OPTIONAL);
    }
    boolean isCompletion = task != action.task();
    if (isCompletion && members.anyImpossible()) {
      flags &= ~Flags.RUNNABLE;
      graph.flags.clear(action, Flags.RUNNABLE);
    }
    return flags;
  }

  private int clone(Action action, Resource clone, @Nullable Node node) {
    int flags = ALL;
    ActionFlagCounts instances = tally(action, clone, node);
    if (instances.anyNeeded()) {
      flags &= ~Flags.OPTIONAL;
      graph.flags.clear(action, Flags.OPTIONAL);
    }
    // A clone's stop also completes if an earlier plan has stopped the instances already.
    boolean possible =
        instances.anyPossible()
            || (action.is(Task.STOPPED) && graph.actions.preferences().duties().stops(clone));
    if (!possible || (action.is(Task.STARTED) && staysEmpty(clone))) {
      flags &= ~Flags.RUNNABLE;
      if (node == null) {
        graph.flags.clear(action, Flags.RUNNABLE);
      }
    }
    return flags;
  }

  /**
   * Whether a bundle's inner resource will run in none of the containers. A live plan then blocks
   * the bundle's dependents, while Pacemaker starts them anyway.
   */
  private boolean staysEmpty(Resource collective) {
    Resource content = collective.isBundle() ? collective.content() : null;
    return content != null
        && graph.actions.cluster().isForLivePlan()
        && content.primitives().noneMatch(this::willRun);
  }

  private boolean willRun(Resource primitive) {
    Assignment assignment = graph.actions.assignment();
    Node guest = assignment.node(primitive);
    Resource connection = guest == null ? null : guest.connection();
    return guest != null
        && (connection == null || assignment.node(connection) != null)
        && (assignment.managed(primitive) || !primitive.status().mayLack(Role.STARTED));
  }

  private ActionFlagCounts tally(Action action, Resource collective, @Nullable Node node) {
    Parts known = parts.get(action);
    if (known == null) {
      known = findParts(action, collective);
      parts.put(action, known);
    }
    ActionFlagCounts primitives =
        node == null ? known.anywhere : known.byNode.getOrDefault(node, nothing);
    if (known.groups.isEmpty()) {
      return primitives;
    }
    ActionFlagCounts all = primitives.copy();
    known.groups.forEach(part -> all.add(flags(part, node)));
    return all;
  }

  private Parts findParts(Action action, Resource collective) {
    Parts found = new Parts(new ActionFlagCounts(), new LinkedHashMap<>(), new ArrayList<>(0));
    for (Resource instance : instances(action, collective)) {
      Task task = partTask(action, instance);
      Action first = graph.first(instance, task, null);
      if (first != null && !instance.isPrimitive()) {
        found.groups.add(first);
      } else if (first != null) {
        graph.flags.count(first, found.anywhere);
        for (Action part : graph.find(instance, task)) {
          Node node = part.node();
          if (node != null && graph.first(instance, task, node) == part) {
            graph.flags.count(
                part, found.byNode.computeIfAbsent(node, _ -> new ActionFlagCounts()));
          }
        }
      }
    }
    return found;
  }

  List<Action> withSameTask(Action action, @Nullable Node node) {
    Resource collective = action.resource();
    if (collective == null || collective.isPrimitive()) {
      return List.of();
    }
    return sameTask.computeIfAbsent(
        Viewpoint.of(action, node),
        _ ->
            collective.instances().stream()
                .map(part -> graph.first(part, action.operation(), node))
                .filter(Objects::nonNull)
                .toList());
  }

  /**
   * The parts that perform the action. Of a bundle, the containers start and stop, but the
   * resources inside them are promoted, demoted and notified.
   */
  private static List<Resource> instances(Action action, Resource collective) {
    Resource content = collective.isBundle() ? collective.content() : null;
    if (content == null) {
      return collective.instances();
    }
    return switch (action.task()) {
      case PROMOTE, PROMOTED, DEMOTE, DEMOTED, NOTIFY, NOTIFIED -> content.children();
      default -> collective.instances();
    };
  }

  /** Maps a group's or clone's action to a member's task: STARTED is START for a primitive. */
  static Task partTask(Action action, Resource part) {
    Task task = reportedTask(action);
    if (!part.isPrimitive()) {
      return task;
    }
    return switch (task) {
      case STARTED -> Task.START;
      case STOPPED -> Task.STOP;
      case PROMOTED -> Task.PROMOTE;
      case DEMOTED -> Task.DEMOTE;
      default -> task;
    };
  }

  static Task reportedTask(Action action) {
    if (!action.task().notifies()) {
      return action.task();
    }
    int at = action.key().lastIndexOf("_notify_");
    return at < 0
        ? action.task()
        : Task.of(action.key().substring(at + "_notify_".length(), action.key().lastIndexOf('_')));
  }

  /** The pseudo-action after a collective's task, such as {@code running} for {@code start}. */
  static Task completion(Task task) {
    return switch (task) {
      case START -> Task.STARTED;
      case STOP -> Task.STOPPED;
      case PROMOTE -> Task.PROMOTED;
      case DEMOTE -> Task.DEMOTED;
      default -> task;
    };
  }

  /** Maps a group's or clone's action, such as its start, to the action that marks its end. */
  Action awaited(Action first) {
    Resource resource = first.resource();
    if (resource == null || resource.isPrimitive() || first.interval() > 0) {
      return first;
    }
    if (first.task().notifies()) {
      return first;
    }
    Task done = completion(first.task());
    boolean tells = !resource.isGroup() && resource.metaIs(ResourceOption.NOTIFY);
    Action end = graph.first(resource, (tells ? "confirmed-post_notify_" : "") + done, null);
    return end == null ? first : end;
  }
}
