package io.systole.tools;

import com.google.common.collect.ImmutableList;
import io.systole.agents.AgentSettings;
import io.systole.daemons.runtime.ConfigurationException;
import io.systole.daemons.runtime.DefaultConfiguration;
import io.systole.daemons.runtime.NodeAgents;
import io.systole.daemons.runtime.NodeConfiguration;
import io.systole.tools.cib.CibAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * What a command is given beside its own options: the terminal, and this node's daemons. The
 * connections to these end with it.
 */
public final class Context implements AutoCloseable {

  /** The options that all commands have. */
  public static final Options OPTIONS =
      new Options()
          .addOption(
              Option.builder("c")
                  .longOpt("config")
                  .hasArg()
                  .argName("FILE")
                  .desc(
                      "The node's configuration (default: $SYSTOLE_CONFIG, or"
                          + " /etc/systole/systole.xml).")
                  .get());

  private final Path file;
  private final Terminal terminal;

  private final UnaryOperator<String> environment;
  private final String request;
  private final List<ClusterClient> clients = new ArrayList<>();
  private Optional<Duration> changeTimeout = Optional.empty();

  private Context(Path file, Terminal terminal, UnaryOperator<String> environment, String request) {
    this.file = file;
    this.terminal = terminal;
    this.environment = environment;
    this.request = request;
  }

  /** A variable of the process's environment; empty if it is not set. */
  public static String ofProcess(String variable) {
    String value = System.getenv(variable);
    return value == null ? "" : value;
  }

  /** What the options that all commands have say. */
  public static Context of(CommandLine line, Terminal terminal) {
    return of(line, terminal, Context::ofProcess, "");
  }

  /**
   * What the options that all commands have say.
   *
   * @param environment the value of each variable; empty if it is not set
   * @param request the whole command line, as a shell reads it
   */
  public static Context of(
      CommandLine line, Terminal terminal, UnaryOperator<String> environment, String request) {
    String fromEnvironment = environment.apply("SYSTOLE_CONFIG");
    Path otherwise =
        fromEnvironment.isEmpty() ? DefaultConfiguration.FILE : Path.of(fromEnvironment);
    String named = line.getOptionValue("config");
    return new Context(named == null ? otherwise : Path.of(named), terminal, environment, request);
  }

  /** The whole command line, which results for programs repeat. */
  public String request() {
    return request;
  }

  /** Whether advice is welcome. Scripts around Pacemaker's commands expect exactly its output. */
  public boolean takesAdvice() {
    return request.isEmpty() || terminal.interactive();
  }

  /** The value of a variable of the environment; empty if it is not set. */
  public String environment(String variable) {
    return environment.apply(variable);
  }

  public Terminal terminal() {
    return terminal;
  }

  /** The configuration of the node that this command is about. */
  public NodeConfiguration configuration() throws ToolException {
    try {
      return NodeConfiguration.read(file);
    } catch (ConfigurationException e) {
      throw new ToolException(
          ExitCode.CONFIGURATION,
          Objects.requireNonNullElse(e.getMessage(), "the configuration is wrong"),
          "Name the file with --config or the variable SYSTOLE_CONFIG.");
    }
  }

  /** Where agents are: as the node is configured, or in the usual places if this is no node. */
  public AgentSettings agents() throws ToolException {
    return Files.exists(file) || DefaultConfiguration.standsInFor(file)
        ? NodeAgents.settings(configuration(), Optional.of(Image.home()))
        : AgentSettings.standard(Image.home().resolve("agents"));
  }

  /** Fails if the environment names a shadow copy, a file or a server in place of the cluster. */
  public void requireOwnCluster() throws ToolException {
    Optional<String> variable = CibAccess.redirection(this);
    if (variable.isPresent()) {
      throw ToolException.usage(
          "this needs the daemons of a node, but "
              + variable.get()
              + (CibAccess.isOfFile(this) ? " names a copy of the CIB" : " names a server"),
          "Nothing was changed. Run it on a node, without " + variable.get() + ".");
    }
  }

  /** This node's daemons, unless the environment names another CIB than theirs. */
  public ClusterClient cluster() throws ToolException {
    requireOwnCluster();
    return daemons();
  }

  /**
   * This node's daemons, also while a copy of the CIB is in use. It is for the original of a shadow
   * copy and for questions about membership, which front ends ask meanwhile.
   */
  public ClusterClient daemons() throws ToolException {
    if (!environment(CibAccess.PORT_VARIABLE).isEmpty()) {
      requireOwnCluster();
    }
    ClusterClient client =
        new ClusterClient(
            configuration().run(), request.isEmpty() ? "systole" : request.split(" ", 2)[0]);
    client.holdChanges(changeTimeout, terminal.err()::println);
    clients.add(client);
    return client;
  }

  /** Sets how long changes of this command wait for a fencing. */
  public void changeTimeout(Duration timeout) {
    changeTimeout = Optional.of(timeout);
  }

  /**
   * Ends the connections. A process could end without: but the JVM waits a third of a second for
   * threads that still read from somewhere.
   */
  @Override
  public void close() {
    clients.forEach(ClusterClient::close);
    clients.clear();
  }

  public void noArguments(CommandLine line) throws ToolException {
    arguments(line);
  }

  public String oneArgument(CommandLine line, String name) throws ToolException {
    return arguments(line, name).getFirst();
  }

  /** The arguments, one for each name. */
  public ImmutableList<String> arguments(CommandLine line, String... names) throws ToolException {
    List<String> given = line.getArgList();
    if (given.size() < names.length) {
      throw ToolException.usage(
          names[given.size()] + " is missing", "Give " + String.join(" ", names) + ".");
    }
    if (given.size() > names.length) {
      throw ToolException.usage(
          "'" + given.get(names.length) + "' is one argument too many",
          names.length == 0 ? "Give none." : "Give " + String.join(" ", names) + " alone.");
    }
    return ImmutableList.copyOf(given);
  }

  /** An option that is a whole number of seconds. */
  public Duration seconds(CommandLine line, String option, Duration otherwise)
      throws ToolException {
    String value = line.getOptionValue(option);
    if (value == null) {
      return otherwise;
    }
    try {
      long seconds = Long.parseLong(value);
      if (seconds > 0) {
        return Duration.ofSeconds(seconds);
      }
    } catch (NumberFormatException e) {
      throw badSeconds(option, value);
    }
    throw badSeconds(option, value);
  }

  /** There is nothing of that name; tells what there is. */
  public ToolException noSuch(String kind, String name, Collection<String> known) {
    return new ToolException(
        ExitCode.NO_SUCH,
        "there is no " + kind + " '" + name + "'",
        Suggestions.sentence(name, known));
  }

  private static ToolException badSeconds(String option, String value) {
    return ToolException.usage(
        "--" + option + " '" + value + "' is no time", "Give a whole number of seconds above 0.");
  }
}
