package io.systole.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentSettings;
import io.systole.agents.CommandRunner;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The folders and variables of the agents of a node. */
public final class AgentEnvironment {

  /** The folder in which the distribution's package installs Systole. */
  public static final Path INSTALLED = Path.of("/usr/lib/systole");

  private AgentEnvironment() {}

  /** The folder in which agents keep the state of resources. A power loss erases it. */
  public static Path memory(NodeConfiguration configuration) {
    return configuration.run().resolve("agents");
  }

  /** The folder of the files that OCF agents log to. */
  public static Path logs(NodeConfiguration configuration) {
    return configuration.run().resolve("agent-logs");
  }

  /**
   * The folders and environment variables with which this node runs its agents.
   *
   * @param running the runtime image that this process was started from, if any
   */
  public static AgentSettings settings(NodeConfiguration configuration, Optional<Path> running) {
    return settings(configuration, running, PacemakerEnvironment.ofFiles(configuration));
  }

  static AgentSettings settings(
      NodeConfiguration configuration, Optional<Path> running, Map<String, String> ofHost) {
    NodeConfiguration.Agents configured = configuration.agents();
    Path image = running.orElse(INSTALLED);
    Map<String, String> environment = new TreeMap<>(ofHost);
    // As in Pacemaker, ignore the host's LC_ALL: agents parse the output of other programs.
    environment.remove("LC_ALL");
    String commands = image.resolve("bin").toString();
    // Agents find Pacemaker's commands through PATH or HA_SBIN_DIR. Point both at this image's
    // commands, so that a command contacts the agent's own node.
    environment.put("PATH", commands + ":" + ofHost.getOrDefault("PATH", CommandRunner.PATH));
    environment.put(
        "HA_SBIN_DIR", new SbinFolderForAgents(configuration, image).folder().toString());
    environment.put(
        "PCMK_watchdog", Boolean.toString(configuration.supervision().watchdog().isPresent()));
    if (configuration.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
      // Agents read these variables to decide whether to call Corosync's commands.
      Stream.of("HA_cluster_type", "HA_quorum_type", "PCMK_cluster_type", "PCMK_quorum_type")
          .forEach(name -> environment.put(name, "corosync"));
    }
    environment.put("SYSTOLE_CONFIG", configuration.file().toString());
    environment.put("SYSTOLE_RUN", configuration.run().toString());
    environment.put("SYSTOLE_NODE", configuration.node().value());
    environment.put("SYSTOLE_HOME", image.toString());
    environment.put(
        "SYSTOLE_JAVA", Path.of(System.getProperty("java.home"), "bin/java").toString());
    if (!configuration.isOnlyNode()) {
      // Nodes that share a machine must not mistake each other's resources for their own.
      environment.put("HA_RSCTMP", memory(configuration).toString());
      environment.put("HA_VARRUN", memory(configuration).toString());
    }
    environment.putAll(configured.variables());
    return new AgentSettings(
        image.resolve("agents"),
        configured.ocf().isEmpty() ? ImmutableList.of(AgentSettings.OCF_ROOT) : configured.ocf(),
        configured.fence().isEmpty()
            ? ImmutableList.of(AgentSettings.FENCE_FOLDER)
            : configured.fence(),
        ImmutableSortedMap.copyOf(environment),
        configured.services(),
        Optional.of(logs(configuration)));
  }
}
