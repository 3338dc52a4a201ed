package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The folders of a node's agents, and the environment that all agents receive.
 *
 * @param own the folder of Systole's own agents, which is searched first. It contains {@code
 *     ocf/PROVIDER/TYPE} and {@code fence/fence_TYPE}
 * @param ocfRoots folders with {@code resource.d/PROVIDER/TYPE}, searched in order. Systole's own
 *     agents receive the first folder as {@code OCF_ROOT}
 * @param fenceFolders folders with {@code fence_TYPE}, searched in order
 * @param environment the variables that every agent receives, whatever its resource class
 * @param services the locations of the node's init scripts and of systemd
 * @param logs the folder of the {@link AgentLogFile log files} of OCF agents; if empty, the agents
 *     log to standard error
 */
public record AgentSettings(
    Path own,
    ImmutableList<Path> ocfRoots,
    ImmutableList<Path> fenceFolders,
    ImmutableSortedMap<String, String> environment,
    SystemServicePaths services,
    Optional<Path> logs) {

  /** Where Pacemaker keeps OCF agents. */
  public static final Path OCF_ROOT = Path.of("/usr/lib/ocf");

  /** Where Pacemaker keeps fence agents. */
  public static final Path FENCE_FOLDER = Path.of("/usr/sbin");

  public AgentSettings {
    if (ocfRoots.isEmpty()) {
      ocfRoots = ImmutableList.of(OCF_ROOT);
    }
  }

  /** Settings with which agents log to standard error. */
  public AgentSettings(
      Path own,
      ImmutableList<Path> ocfRoots,
      ImmutableList<Path> fenceFolders,
      ImmutableSortedMap<String, String> environment,
      SystemServicePaths services) {
    this(own, ocfRoots, fenceFolders, environment, services, Optional.empty());
  }

  /** Creates settings under which no init script and no systemd unit is found. */
  public AgentSettings(
      Path own,
      ImmutableList<Path> ocfRoots,
      ImmutableList<Path> fenceFolders,
      ImmutableSortedMap<String, String> environment) {
    this(own, ocfRoots, fenceFolders, environment, SystemServicePaths.NONE);
  }

  /** These settings with more variables, which replace those of the same names. */
  public AgentSettings with(Map<String, String> variables) {
    SortedMap<String, String> all = new TreeMap<>(environment);
    all.putAll(variables);
    return new AgentSettings(
        own, ocfRoots, fenceFolders, ImmutableSortedMap.copyOfSorted(all), services, logs);
  }

  /** Settings with Pacemaker's and Systole's folders of agents, and no additional variables. */
  public static AgentSettings standard(Path own) {
    return new AgentSettings(
        own, ImmutableList.of(OCF_ROOT), ImmutableList.of(FENCE_FOLDER), ImmutableSortedMap.of());
  }
}
