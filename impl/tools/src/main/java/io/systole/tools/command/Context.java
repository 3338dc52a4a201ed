package io.systole.tools.command;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.admin.problems.ProgressLines;
import io.systole.node.config.DefaultConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** The session of one command, with its terminal and its command line. */
public final class Context extends Session {

  /** The options that all commands have. */
  public static final Options OPTIONS =
      new Options()
          .addOption(
              CommandOptions.value(
                  'c',
                  "config",
                  "FILE",
                  "The node's configuration (default: $SYSTOLE_CONFIG, or"
                      + " /etc/systole/systole.xml)."));

  private final Terminal terminal;
  private final String request;

  private Context(Path file, Terminal terminal, UnaryOperator<String> environment, String request) {
    super(file, caller(terminal, environment, request));
    this.terminal = terminal;
    this.request = request;
  }

  /** Pacemaker's commands get advice on likely mistakes only on a terminal, to spare scripts. */
  private static Caller caller(
      Terminal terminal, UnaryOperator<String> environment, String request) {
    return new Caller(
        request.isEmpty() ? "systole" : request.split(" ", 2)[0],
        environment,
        request.isEmpty() || terminal.interactive(),
        terminal.err()::println);
  }

  /** Creates a context that reads the environment variables of this process. */
  public static Context of(CommandLine line, Terminal terminal) {
    return of(line, terminal, Caller::ofProcess, "");
  }

  /**
   * The context of a command line.
   *
   * @param environment looks up an environment variable; gives "" if it is not set
   * @param request the whole command line, quoted for a shell
   */
  public static Context of(
      CommandLine line, Terminal terminal, UnaryOperator<String> environment, String request) {
    String fromEnvironment = environment.apply("SYSTOLE_CONFIG");
    Path otherwise =
        fromEnvironment.isEmpty() ? DefaultConfiguration.FILE : Path.of(fromEnvironment);
    String named = line.getOptionValue("config");
    Context context =
        new Context(named == null ? otherwise : Path.of(named), terminal, environment, request);
    if (request.isEmpty() && (terminal.interactive() || line.hasOption(ChangeOutput.PROGRESS))) {
      context.showProgress(ProgressLines::observer);
    }
    return context;
  }

  public String request() {
    return request;
  }

  public Terminal terminal() {
    return terminal;
  }

  public void noArguments(CommandLine line) throws AdminException {
    arguments(line);
  }

  public String oneArgument(CommandLine line, String name) throws AdminException {
    return arguments(line, name).getFirst();
  }

  /** Returns the arguments. Fails unless their number equals the number of {@code names}. */
  public ImmutableList<String> arguments(CommandLine line, String... names) throws AdminException {
    List<String> given = line.getArgList();
    if (given.size() < names.length) {
      throw AdminException.usage(
          names[given.size()] + " is missing", "Give " + String.join(" ", names) + ".");
    }
    if (given.size() > names.length) {
      throw AdminException.usage(
          "'" + given.get(names.length) + "' is one argument too many",
          names.length == 0 ? "Give none." : "Give " + String.join(" ", names) + " alone.");
    }
    return ImmutableList.copyOf(given);
  }

  /** Parses an option whose value is a positive whole number of seconds. */
  public Duration seconds(CommandLine line, String option, Duration otherwise)
      throws AdminException {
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

  private static AdminException badSeconds(String option, String value) {
    return AdminException.usage(
        "--" + option + " '" + value + "' is no time", "Give a whole number of seconds above 0.");
  }
}
