package io.systole.tools;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.NameSuggestions;
import io.systole.admin.Version;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.ClusterChangeCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ProcessExit;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.ToolException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.commons.cli.UnrecognizedOptionException;

/** The command line: {@code systole COMMAND}. */
public final class Systole {

  private final CommandTable table;
  private final Terminal terminal;
  private final UnaryOperator<String> environment;

  Systole(CommandTable table, Terminal terminal) {
    this(table, terminal, Caller::ofProcess);
  }

  Systole(CommandTable table, Terminal terminal, UnaryOperator<String> environment) {
    this.environment = environment;
    this.table = table;
    this.terminal = terminal;
  }

  public static void main(String[] args) {
    ExitCode code = new Systole(CommandTable.all(), Terminal.ofProcess()).run(List.of(args));
    ProcessExit.with("systole", code);
  }

  /** Runs {@code help} and {@code status}, so that their classes enter the class archive. */
  static ExitCode rehearse(Terminal terminal, String config) {
    Systole tool = new Systole(CommandTable.all(), terminal);
    ExitCode _ = tool.run(List.of("help"));
    return tool.run(List.of("status", "--config", config));
  }

  ExitCode run(List<String> args) {
    try {
      return dispatch(args);
    } catch (AdminException e) {
      return report(args, e);
    } catch (OutOfMemoryError e) {
      return report(args, ToolException.outOfMemory());
    }
  }

  private ExitCode report(List<String> args, AdminException failure) {
    if (JsonOutput.isAsked(args)) {
      String words = table.match(args).map(match -> match.command().usage().words()).orElse("");
      JsonOutput.print(terminal, words, failure);
      return ExitCode.of(failure);
    }
    terminal.err().println("systole: " + failure.getMessage());
    if (!failure.remedy().isEmpty()) {
      terminal.err().println("  " + failure.remedy());
    }
    return ExitCode.of(failure);
  }

  private ExitCode dispatch(List<String> args) throws AdminException {
    if (args.isEmpty()) {
      terminal.err().print(Help.overview(table));
      return ExitCode.USAGE;
    }
    return switch (args.getFirst()) {
      case "help", "--help", "-h" -> print(help(args.subList(1, args.size())));
      case "--version", "version" -> print(Version.line() + "\n");
      case "completion" -> print(ShellCompletion.bash(table));
      default -> runCommand(args);
    };
  }

  private ExitCode print(String text) {
    terminal.out().print(text);
    return ExitCode.OK;
  }

  private String help(List<String> words) throws AdminException {
    if (words.isEmpty() || words.equals(List.of("help"))) {
      return Help.overview(table);
    }
    String builtIn = Help.BUILT_IN.get(words.getFirst());
    if (builtIn != null) {
      return "usage: systole " + words.getFirst() + "\n\n" + builtIn + "\n";
    }
    Optional<CommandTable.Match> match = table.match(words);
    if (match.isPresent()) {
      return Help.of(match.get().command());
    }
    ImmutableList<Command> group = table.group(words.getFirst());
    if (group.isEmpty()) {
      throw table.unknown(words);
    }
    return Help.group(words.getFirst(), group);
  }

  private ExitCode runCommand(List<String> args) throws AdminException {
    Optional<CommandTable.Match> match = table.match(args);
    if (match.isEmpty()) {
      ImmutableList<Command> group = table.group(args.getFirst());
      boolean asksForHelp = args.size() == 1 || args.get(1).equals("--help");
      if (!group.isEmpty() && asksForHelp) {
        terminal.out().print(Help.group(args.getFirst(), group));
        return args.size() == 1 ? ExitCode.USAGE : ExitCode.OK;
      }
      throw table.unknown(args);
    }
    Command command = match.get().command();
    CommandLine line = parse(command, match.get().rest());
    if (line.hasOption("help")) {
      terminal.out().print(Help.of(command));
      return ExitCode.OK;
    }
    try (Context context = Context.of(line, terminal, environment, "")) {
      if (!CommandsAllowedOnOtherCib.contains(command.usage().words())) {
        context.requireOwnCluster();
      }
      return command.run(context, line);
    }
  }

  static CommandLine parse(Command command, List<String> rest) throws AdminException {
    Options options = optionsOf(command);
    try {
      return DefaultParser.builder()
          .setAllowPartialMatching(false)
          .get()
          .parse(options, rest.toArray(String[]::new));
    } catch (UnrecognizedOptionException e) {
      List<String> known =
          options.getOptions().stream().map(option -> "--" + option.getLongOpt()).toList();
      throw AdminException.usage(
          "there is no option " + e.getOption(), NameSuggestions.sentence(e.getOption(), known));
    } catch (ParseException e) {
      throw AdminException.usage(
          Objects.requireNonNullElse(e.getMessage(), "the options are wrong"),
          "See: systole help " + command.usage().words());
    }
  }

  static Options optionsOf(Command command) {
    Options all = new Options();
    command.usage().options().getOptions().forEach(all::addOption);
    if (command instanceof ReadingCommand<?> reading) {
      all.addOption(OutputFormat.option(reading));
    }
    if (command instanceof ClusterChangeCommand<?>) {
      ChangeOutput.options().stream()
          .filter(one -> !all.hasLongOption(one.getLongOpt()))
          .forEach(all::addOption);
    }
    Context.OPTIONS.getOptions().forEach(all::addOption);
    all.addOption(CommandOptions.flag('h', "help", "Show this help."));
    return all;
  }

  static ImmutableList<String> split(String words) {
    return ImmutableList.copyOf(Arrays.asList(words.split(" ", -1)));
  }
}
