package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs alert agents. They receive all input as environment variables. */
public final class AlertAgents {

  /** The program that runs a command as another user, without a session or a password. */
  private static final String SETPRIV = "/usr/bin/setpriv";

  /** The error message of {@link #SETPRIV} for an unknown user or group. */
  private static final String NO_ACCOUNT = "setpriv: failed to parse re";

  private static final String PREFIX = "CRM_alert_";

  /** Old alert agents read variables with this prefix. Pacemaker 2 also sets them. */
  private static final String OLDER_PREFIX = "CRM_notify_";

  private final AgentSettings settings;
  private final CommandRunner commands;
  private final Optional<Account> account;

  /** The user as whom agents run, and its group. */
  public record Account(String user, String group) {}

  /**
   * Creates the runner of a node's alert agents.
   *
   * @param account the account under which the agents run; empty for the account of this process
   */
  public AlertAgents(AgentSettings settings, CommandRunner commands, Optional<Account> account) {
    this.settings = settings;
    this.commands = commands;
    this.account = account;
  }

  /**
   * Starts an agent and returns at once.
   *
   * @param program the agent's absolute path
   * @param environment variables in addition to those that all agents of the node receive
   * @param timeout the time after which the agent and its child processes are killed
   */
  public AgentRun start(
      String program, ImmutableSortedMap<String, String> environment, Duration timeout) {
    if (!isFile(program)) {
      return AgentRun.ended(
          AgentResult.notRun(
              OperationStatus.NOT_INSTALLED,
              OcfExitCode.NOT_INSTALLED,
              "there is no file " + program + " on this node; install the agent on every node"));
    }
    SortedMap<String, String> all = new TreeMap<>(AgentEnvironment.common(settings));
    environment.forEach((name, value) -> {
      if (name.startsWith(PREFIX) && !name.startsWith(PREFIX + "attribute_")) {
        all.put(OLDER_PREFIX + name.substring(PREFIX.length()), value);
      }
    });
    all.putAll(environment);
    CommandRun run =
        commands.start(
            new Command(
                argv(program), ImmutableSortedMap.copyOf(all), "", Command.Limits.of(timeout)));
    return new AgentRun(
        run.result().thenApply(result -> explained(AgentResultConverter.of(result, program))),
        run::cancel);
  }

  private AgentResult explained(AgentResult result) {
    if (account.isEmpty() || !result.errors().text().startsWith(NO_ACCOUNT)) {
      return result;
    }
    Account as = account.get();
    return AgentResult.notRun(
        OperationStatus.ERROR,
        OcfExitCode.INSUFFICIENT_PRIVILEGES,
        "alert agents run as the user "
            + as.user()
            + ", which does not exist on this node; create it: useradd --system --gid "
            + as.group()
            + " --no-create-home "
            + as.user());
  }

  private static boolean isFile(String program) {
    try {
      Path path = Path.of(program);
      return path.isAbsolute() && Files.isRegularFile(path);
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private ImmutableList<String> argv(String program) {
    return account
        .map(as ->
            ImmutableList.of(
                SETPRIV,
                "--reuid=" + as.user(),
                "--regid=" + as.group(),
                "--init-groups",
                "--",
                program))
        .orElseGet(() -> ImmutableList.of(program));
  }
}
