package io.systole.daemons.runtime;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentRun;
import io.systole.agents.AlertAgents;
import io.systole.agents.CommandRunner;
import io.systole.agents.FenceAgents;
import io.systole.agents.FenceCall;
import io.systole.agents.ProcessKiller;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.kernel.AgentName;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs resource, fence and alert agents as local processes. Each kind is set up at first use. */
final class LocalAgentPrograms implements AgentPrograms {

  /** The user that runs alert agents if the daemons run as root, as under Pacemaker. */
  private static final String ALERT_USER = "hacluster";

  private final ProcessKiller groups = new ProcessKiller();
  private final Supplier<AgentRunnerFactory.ResourceAgents> resources;
  private final Supplier<FenceAgents> devices;
  private final Supplier<AlertAgents> alerts;

  LocalAgentPrograms(RoleContext context) {
    CommandRunner commands = new CommandRunner(groups);
    resources =
        Suppliers.memoize(
            () -> AgentRunnerFactory.resources(context, CommandRunner.forManyStarts(groups)));
    devices =
        Suppliers.memoize(() -> new FenceAgents(AgentRunnerFactory.settings(context), commands));
    alerts =
        Suppliers.memoize(() ->
            new AlertAgents(AgentRunnerFactory.settings(context), commands, account(context)));
  }

  /**
   * Chooses the account for alert agents; empty means the daemons' own user. {@link #ALERT_USER} is
   * chosen only if the daemons run as root and a group of administrators is configured. Without
   * that group, the agents could not run cluster commands, because only root could reach the
   * daemons.
   */
  private static Optional<AlertAgents.Account> account(RoleContext context) {
    return System.getProperty("user.name").equals("root")
        ? context.configuration().group().map(group -> new AlertAgents.Account(ALERT_USER, group))
        : Optional.empty();
  }

  @Override
  public AgentRun start(AgentCall call) {
    return resources.get().start(call);
  }

  @Override
  public AgentRun start(FenceCall call) {
    return devices.get().start(call);
  }

  @Override
  public AgentRun alert(
      String program, ImmutableSortedMap<String, String> environment, Duration timeout) {
    return alerts.get().start(program, environment, timeout);
  }

  @Override
  public AgentMetadata metadata(AgentName agent) throws AgentException {
    return resources.get().runner().metadata(agent);
  }

  @Override
  public AgentMetadata fenceMetadata(String agent) throws AgentException {
    return devices.get().metadata(agent);
  }

  @Override
  public ResourceWatcher watcher() {
    return resources.get().watcher();
  }

  @Override
  public void kill(ImmutableSet<String> marks) throws IOException {
    int _ = groups.killMarked(AgentCall.MARK, marks);
  }
}
