package io.systole.daemons.runtime;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentRun;
import io.systole.agents.AgentRunner;
import io.systole.agents.AgentSettings;
import io.systole.agents.CommandRunner;
import io.systole.agents.watch.LocalResourceWatcher;
import io.systole.agents.watch.OperationTimeSpans;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.node.AgentCommandFolder;
import io.systole.node.AgentEnvironment;
import java.nio.file.Path;

/** The agents of a role's node. */
public final class AgentRunnerFactory {

  private AgentRunnerFactory() {}

  public static ResourceAgents resources(RoleContext context, CommandRunner commands) {
    AgentCommandFolder sbin =
        new AgentCommandFolder(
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

  /** Runs resource agents. {@code beforeCall} makes newly installed commands available. */
  public record ResourceAgents(
      AgentRunner runner, Runnable beforeCall, OperationTimeSpans starts, ResourceWatcher watcher) {

    /** Starts an agent by {@link AgentRunner#start}, after running {@code beforeCall}. */
    public AgentRun start(AgentCall call) {
      beforeCall.run();
      return starts.around(call, () -> runner.start(call));
    }
  }

  /** The node's folder that does not survive a power loss: {@link AgentEnvironment#memory}. */
  public static Path memory(RoleContext context) {
    return AgentEnvironment.memory(context.configuration());
  }

  /** As {@link AgentEnvironment#settings}, for the role's node. */
  public static AgentSettings settings(RoleContext context) {
    return AgentEnvironment.settings(context.configuration(), context.image());
  }
}
