package io.systole.scheduler.actions;

import com.google.common.collect.ImmutableMap;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An action that a plan might need. Only this package modifies these objects. So flags such as
 * "optional" are initial values; the ordering phase computes the final ones separately.
 */
public final class Action {

  final int index;
  final @Nullable Resource resource;
  final Task task;
  final long interval;
  final Name name;
  @Nullable Node node;
  int place;
  boolean optional = true;
  boolean runnable = true;
  boolean pseudo;
  boolean cancelled;
  boolean shownAlways;
  boolean onCoordinator;
  boolean reschedule;
  boolean migratable;
  boolean abortsMigration;
  int neededBefore;
  int priority;
  Resource.Requires needs = Resource.Requires.NOTHING;
  ActionReason reason = ActionReason.Simple.NONE;
  String configuredOperation = "";
  private ImmutableMap<String, String> meta = ImmutableMap.of();

  public static final class Name {
    private final @Nullable Resource resource;
    private final String operation;
    private final long interval;
    private final boolean usual;

    private @Nullable String key;

    /** Creates a name. A null {@code key} stands for {@code RESOURCE_TASK_INTERVAL}. */
    public Name(@Nullable Resource resource, Task task, long interval, @Nullable String key) {
      this(resource, task.word(), interval, key);
    }

    private Name(
        @Nullable Resource resource, String operation, long interval, @Nullable String key) {
      this.resource = resource;
      this.operation = operation;
      this.interval = interval;
      this.usual = key == null;
      this.key = key;
    }

    public static Name of(Resource resource, Task task, long interval) {
      return new Name(resource, task, interval, null);
    }

    /** The name of a configured operation, which need not be a known task. */
    public static Name of(Resource resource, String operation, long interval) {
      return new Name(resource, operation, interval, null);
    }

    public static Name point(Task task, String key) {
      return point(task.word(), key);
    }

    public static Name point(String operation, String key) {
      return new Name(null, operation, 0, key);
    }

    public @Nullable Resource resource() {
      return resource;
    }

    public String operation() {
      return operation;
    }

    long interval() {
      return interval;
    }

    /** Unique per node: {@code RESOURCE_TASK_INTERVAL}, or the name of a pseudo-action. */
    String key() {
      if (key == null) {
        key = Objects.requireNonNull(resource).id() + "_" + operation + "_" + interval;
      }
      return key;
    }

    /** Reuses this object for another action of the same operation, unless a key is custom. */
    Name sharedWith(Name other) {
      return usual && other.usual ? this : other;
    }
  }

  public Action(int index, Name name, @Nullable Node node) {
    this.index = index;
    this.place = index;
    this.resource = name.resource();
    this.task = Task.of(name.operation());
    this.interval = name.interval();
    this.name = name;
    this.node = node;
  }

  public Action(int index, Name name, @Nullable Node node, Map<String, String> meta, int priority) {
    this(index, name, node);
    this.meta = ImmutableMap.copyOf(meta);
    this.priority = priority;
  }

  public int index() {
    return index;
  }

  /** The sort position among the resource's actions in a graph. The greatest comes first. */
  public int place() {
    return place;
  }

  public @Nullable Resource resource() {
    return resource;
  }

  public @Nullable Node node() {
    return node;
  }

  public Task task() {
    return task;
  }

  /** The operation's name in the graph, such as "start", or an agent's custom operation. */
  public String operation() {
    return name.operation();
  }

  public boolean is(Task otherTask) {
    return task == otherTask;
  }

  public boolean isProbe() {
    return is(Task.MONITOR) && interval == 0;
  }

  public boolean activates() {
    return task.bringsUp();
  }

  public boolean takesDown() {
    return task.takesDown();
  }

  /** Whether the action fences a node. An unfencing does not count. */
  public boolean isFencing() {
    return is(Task.FENCE) && !"on".equals(meta.get("stonith_action"));
  }

  /** Whether a controller or the fencer performs the action, instead of an executor. */
  public boolean isClusterEvent() {
    return switch (task) {
      case FENCE, SHUTDOWN, CLEAR_FAIL_COUNT, PROBES_DONE, DELETE_HISTORY -> true;
      default -> false;
    };
  }

  public long interval() {
    return interval;
  }

  public String key() {
    return name.key();
  }

  /** Whether the action is not needed. The ordering phase can still require it. */
  public boolean optional() {
    return optional;
  }

  /** Whether the action can run. The ordering phase can still block it. */
  public boolean runnable() {
    return runnable;
  }

  /** Whether this is a pseudo-action: a point in time, for which nothing is executed. */
  public boolean pseudo() {
    return pseudo;
  }

  /** Whether the action stays optional, whatever its orderings require. */
  public boolean cancelled() {
    return cancelled;
  }

  /** Whether the action is in the graph even if it is optional. */
  public boolean shownAlways() {
    return shownAlways;
  }

  public boolean onCoordinator() {
    return onCoordinator;
  }

  /** Whether the action can be part of a live migration. */
  public boolean migratable() {
    return migratable;
  }

  /** Whether this is a leftover stop on a migration's source. The resource needs no restart. */
  public boolean abortsMigration() {
    return abortsMigration;
  }

  /** How many preceding actions must be runnable for this pseudo-action to run; 0 if unset. */
  public int neededBefore() {
    return neededBefore;
  }

  public int priority() {
    return priority;
  }

  /** The reason for the action, as far as it is known before the ordering phase. */
  public ActionReason reason() {
    return reason;
  }

  /** The configured operation whose options the action receives, or the empty string. */
  public String configuredOperation() {
    return configuredOperation;
  }

  /**
   * Returns the meta-attributes that are passed with the action, besides the operation's options.
   */
  public Map<String, String> meta() {
    return meta;
  }

  void addMeta(String name, String value) {
    addMeta(ImmutableMap.of(name, value));
  }

  void addMeta(ImmutableMap<String, String> more) {
    meta =
        meta.isEmpty()
            ? more
            : ImmutableMap.<String, String>builder().putAll(meta).putAll(more).buildKeepingLast();
  }

  /** Returns the index, which is cheaper to get than the identity hash code. */
  @Override
  @SuppressWarnings("EqualsHashCode") // equality is identity
  public int hashCode() {
    return index;
  }

  @Override
  public String toString() {
    return key() + (node == null ? "" : " " + node.name());
  }
}
