package io.systole.kernel;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.Arrays;

/**
 * The kind of an operation, or of another action of a plan. The code uses this enum, and converts
 * it to text only for the CIB, graphs, messages and the call of an agent.
 *
 * <p>A configuration may define operations with any name. Unknown names map to {@link #OTHER}, so a
 * record that can hold such an operation stores the name as well as the task.
 */
public enum Task {
  START("start"),
  STOP("stop"),
  MONITOR("monitor"),
  PROMOTE("promote"),
  DEMOTE("demote"),
  NOTIFY("notify"),
  /** The first half of a live migration. It runs on the source. */
  MIGRATE_TO("migrate_to"),
  /** The second half of a live migration. It runs on the target. */
  MIGRATE_FROM("migrate_from"),
  /** Makes an OCF 1.0 agent apply changed parameters without a restart. */
  RELOAD("reload"),
  /** Makes an OCF 1.1 agent apply changed parameters without a restart. */
  RELOAD_AGENT("reload-agent"),

  /** The executor ends a recurring operation. No agent runs. */
  CANCEL("cancel"),
  /** The executor forgets a resource. No agent runs. */
  DELETE("delete"),

  /** The fencer switches a node off or on. */
  FENCE("stonith"),
  /** A controller leaves the cluster. */
  SHUTDOWN("do_shutdown"),
  CLEAR_FAIL_COUNT("clear_failcount"),
  /** The DC erases a resource's history from the status of a node that is down. */
  DELETE_HISTORY("lrm_delete"),
  /** Replaces a node's probes in a plan if the node attribute {@code probe_complete} is false. */
  PROBES_DONE("probe_complete"),

  /** All parts of a group, clone or bundle have started. */
  STARTED("running"),
  STOPPED("stopped"),
  PROMOTED("promoted"),
  DEMOTED("demoted"),
  NOTIFIED("notified"),

  /** A task whose name is not in this enum, such as a custom operation of an agent. */
  OTHER("");

  private static final ImmutableMap<String, Task> BY_WORD =
      Maps.uniqueIndex(Arrays.asList(values()), Task::word);

  private final String word;

  Task(String word) {
    this.word = word;
  }

  /** The task with exactly this name, or {@link #OTHER}. */
  public static Task of(String word) {
    return BY_WORD.getOrDefault(word, OTHER);
  }

  /** Pacemaker's name of the task; empty for {@link #OTHER}. */
  public String word() {
    return word;
  }

  /** Whether the task is one half of a live migration. */
  public boolean migrates() {
    return this == MIGRATE_TO || this == MIGRATE_FROM;
  }

  public boolean notifies() {
    return this == NOTIFY || this == NOTIFIED;
  }

  public boolean reloads() {
    return this == RELOAD || this == RELOAD_AGENT;
  }

  public boolean takesDown() {
    return this == STOP || this == DEMOTE;
  }

  /** Whether the task is a start, a promotion, or one half of a live migration. */
  public boolean activates() {
    return bringsUp() || migrates();
  }

  public boolean bringsUp() {
    return this == START || this == PROMOTE;
  }

  /** Returns Pacemaker's name of the task, for use in keys and messages. */
  @Override
  public String toString() {
    return word;
  }
}
