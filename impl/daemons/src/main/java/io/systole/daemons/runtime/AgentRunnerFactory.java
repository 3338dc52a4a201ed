package io.systole.daemons.runtime;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentRun;
import io.systole.agents.AgentRunner;
import io.systole.agents.AgentSettings;
import io.systole.agents.CommandRunner;
import io.systole.agents.watch.LocalResourceWatcher;
import io.systole.agents.watch.OperationTimeSpans;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.node.AgentEnvironment;
import io.systole.node.SbinFolderForAgents;
import java.nio.file.Path;

/** Sets up the running of agents from the configuration of a role's node. */
public final class AgentRunnerFactory {

  private AgentRunnerFactory() {}

  public static ResourceAgents resources(RoleContext context, CommandRunner commands) {
    SbinFolderForAgents sbin =
        new SbinFolderForAgents(
            context.configuration(), context.image().orElse(AgentEnvironment.INSTALLED));
    sbin.update(context.log());
    AgentSettings settings = settings(context);
    AgentRunner runner = new AgentRunner(settings, commands);
    OperationTimeSpans starts =
        new OperationTimeSpans(context.configuration().run().resolve("starts"), context.log());
    return new ResourceAgents(
        runner,
        () -> sbin.update(context.log()),
        starts,
        new LocalResourceWatcher(runner::unit, starts, settings.services().bus(), context.log()));
  }

  /** Runs resource agents. {@code beforeCall} refreshes the symlinks in {@code HA_SBIN_DIR}. */
  public record ResourceAgents(
      AgentRunner runner, Runnable beforeCall, OperationTimeSpans starts, ResourceWatcher watcher) {

    public AgentRun start(AgentCall call) {
      beforeCall.run();
      return starts.around(call, () -> runner.start(call));
    }
  }

  /** The folder in which agents keep the state of resources. A power loss erases it. */
  public static Path memory(RoleContext context) {
    return AgentEnvironment.memory(context.configuration());
  }

  /** The folders and environment variables with which the role's node runs its agents. */
  public static AgentSettings settings(RoleContext context) {
    return AgentEnvironment.settings(context.configuration(), context.image());
  }
}
