package io.systole.demo.local;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.agents.ProcessKiller;
import java.io.IOException;

/**
 * Simulates a power cut for a node of a cluster on one machine, by killing the node's daemons,
 * agents and services at once. They are found by an environment variable whose value is new for
 * each boot. So if the node boots again during the killing, its new processes are spared.
 */
public final class PowerSwitch {

  /** The environment variable that marks each process of a node with the node's current boot. */
  static final String MARK = "SYSTOLE_DEMO_BOOT";

  /** Limits how often {@code offAll} repeats its killing while nodes keep booting again. */
  private static final int MAX_ROUNDS = 100;

  private final ProcessKiller groups = new ProcessKiller();
  private final String cluster;

  public PowerSwitch(String cluster) {
    this.cluster = cluster;
  }

  /** The prefix by which the variable {@code SYSTOLE_DEMO_BOOT} identifies a node's processes. */
  static String markOf(String cluster, String node) {
    return cluster + "/" + node + "/";
  }

  /**
   * Kills all current processes of a node, and any that they start meanwhile.
   *
   * @return the number of killed processes
   * @throws IOException if a process cannot be killed
   */
  public int off(String node) throws IOException {
    return groups.killMarked(MARK, boots(markOf(cluster, node)));
  }

  /** Kills the processes of all nodes of the cluster, and returns how many were killed. */
  public int offAll() throws IOException {
    int killed = 0;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      ImmutableSet<String> boots = boots(cluster + "/");
      if (boots.isEmpty()) {
        return killed;
      }
      killed += groups.killMarked(MARK, boots);
    }
    throw new IOException("the nodes of " + cluster + " are powered on as fast as they are killed");
  }

  /** All living processes of the cluster. */
  public ImmutableList<ProcessHandle> processes() throws IOException {
    return groups.marked(MARK, boots(cluster + "/"));
  }

  private ImmutableSet<String> boots(String prefix) throws IOException {
    return groups.marks(MARK).stream()
        .filter(mark -> mark.startsWith(prefix))
        .collect(toImmutableSet());
  }
}
