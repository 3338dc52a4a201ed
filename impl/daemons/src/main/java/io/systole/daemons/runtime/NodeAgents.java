package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentRun;
import io.systole.agents.AgentRunner;
import io.systole.agents.AgentSettings;
import io.systole.agents.CommandRunner;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Where a node's agents are and what they are told, for the roles that run them. */
public final class NodeAgents {

  private static final Path INSTALLED = Path.of("/usr/lib/systole");

  private NodeAgents() {}

  /** The resource agents of the role's node. */
  public static ResourceAgents resources(RoleContext context, CommandRunner commands) {
    SystemCommands sbin =
        new SystemCommands(context.configuration(), context.image().orElse(INSTALLED));
    sbin.update(context.log());
    return new ResourceAgents(
        new AgentRunner(settings(context), commands), () -> sbin.update(context.log()));
  }

  /** The resource agents of a node. A program may have been installed before any call. */
  public record ResourceAgents(AgentRunner runner, Runnable beforeCall) {

    /** See {@link AgentRunner#start}. */
    public AgentRun start(AgentCall call) {
      beforeCall.run();
      return runner.start(call);
    }
  }

  /**
   * What agents keep of a running machine, such as the state of a resource that is nothing else. A
   * machine loses it with its power.
   */
  public static Path memory(NodeConfiguration configuration) {
    return configuration.run().resolve("agents");
  }

  /** As {@link #memory(NodeConfiguration)}, for the role's node. */
  public static Path memory(RoleContext context) {
    return memory(context.configuration());
  }

  /** Where agents of any kind are on this node, and what it tells them. */
  public static AgentSettings settings(RoleContext context) {
    return settings(context.configuration(), context.image());
  }

  /**
   * As {@link #settings(RoleContext)}, where there is no role.
   *
   * @param running the folder of the image that runs, if there is one
   */
  public static AgentSettings settings(NodeConfiguration configuration, Optional<Path> running) {
    NodeConfiguration.Agents configured = configuration.agents();
    Path image = running.orElse(INSTALLED);
    Map<String, String> environment = new TreeMap<>();
    String commands = image.resolve("bin").toString();
    // Agents call Pacemaker's commands, by their name or in HA_SBIN_DIR. They find those of the
    // running image, which ask the node that the agent belongs to.
    environment.put("PATH", commands + ":" + CommandRunner.PATH);
    environment.put("HA_SBIN_DIR", new SystemCommands(configuration, image).folder().toString());
    environment.put(
        "PCMK_watchdog", Boolean.toString(configuration.supervision().watchdog().isPresent()));
    if (configuration.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
      // Agents that read these call Corosync's commands.
      Stream.of("HA_cluster_type", "HA_quorum_type", "PCMK_cluster_type", "PCMK_quorum_type")
          .forEach(name -> environment.put(name, "corosync"));
    }
    environment.put("SYSTOLE_CONFIG", configuration.file().toString());
    environment.put("SYSTOLE_RUN", configuration.run().toString());
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("SYSTOLE_NODE", configuration.node().value());
    environment.put("SYSTOLE_HOME", image.toString());
    environment.put(
        "SYSTOLE_JAVA", Path.of(System.getProperty("java.home"), "bin/java").toString());
    if (!configuration.isOnlyNode()) {
      // Several nodes share a machine: they must not take each other's resources for their own.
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
        configured.services());
  }
}
