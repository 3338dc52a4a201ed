package io.systole.tools;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.Caller;
import io.systole.admin.Version;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ProcessExit;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CrmErrorTool;
import io.systole.tools.pacemaker.CrmadminTool;
import io.systole.tools.pacemaker.NodeTool;
import io.systole.tools.pacemaker.OptionAlias;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.PacemakerXmlResultWriter;
import io.systole.tools.pacemaker.PacemakerdTool;
import io.systole.tools.pacemaker.ShellQuoting;
import io.systole.tools.pacemaker.attribute.AttrdUpdaterTool;
import io.systole.tools.pacemaker.attribute.AttributeTool;
import io.systole.tools.pacemaker.attribute.PromotionScoreTool;
import io.systole.tools.pacemaker.attribute.StandbyTool;
import io.systole.tools.pacemaker.cib.CibTool;
import io.systole.tools.pacemaker.cib.DiffTool;
import io.systole.tools.pacemaker.cib.ShadowTool;
import io.systole.tools.pacemaker.cib.VerifyTool;
import io.systole.tools.pacemaker.fencing.DlmFencingTool;
import io.systole.tools.pacemaker.fencing.FencingTool;
import io.systole.tools.pacemaker.monitor.MonitorTool;
import io.systole.tools.pacemaker.resource.FailCountTool;
import io.systole.tools.pacemaker.resource.ResourceTool;
import io.systole.tools.pacemaker.rule.DateTool;
import io.systole.tools.pacemaker.rule.RuleTool;
import io.systole.tools.pacemaker.secret.SecretTool;
import io.systole.tools.pacemaker.ticket.TicketTool;
import io.systole.tools.report.ReportCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/** The entry point of all Pacemaker commands. The first argument is the command's name. */
public final class PacemakerCommands {

  private final ImmutableSortedMap<String, PacemakerCommand> commands;
  private final Terminal terminal;
  private final UnaryOperator<String> environment;

  public PacemakerCommands(
      Iterable<PacemakerCommand> commands, Terminal terminal, UnaryOperator<String> environment) {
    ImmutableSortedMap.Builder<String, PacemakerCommand> byName = ImmutableSortedMap.naturalOrder();
    commands.forEach(command -> byName.put(command.name(), command));
    this.commands = byName.buildOrThrow();
    this.terminal = terminal;
    this.environment = environment;
  }

  public static void main(String[] args) {
    ExitCode code =
        new PacemakerCommands(all(), Terminal.ofProcess(), Caller::ofProcess).run(List.of(args));
    ProcessExit.with(args.length > 0 ? args[0] : "systole", code);
  }

  public static ImmutableList<PacemakerCommand> all() {
    return ImmutableList.of(
        new MonitorTool(),
        new ResourceTool(),
        new CrmadminTool(),
        new AttributeTool(),
        new CibTool(),
        new PacemakerdTool(),
        new DateTool(),
        new DiffTool(),
        new DlmFencingTool(),
        new CrmErrorTool(),
        new FailCountTool(),
        new FencingTool(),
        new NodeTool(),
        new PromotionScoreTool(),
        new ReportCommand(),
        new RuleTool(),
        new SecretTool(),
        new ShadowTool(),
        new StandbyTool(),
        new TicketTool(),
        new AttrdUpdaterTool(),
        new VerifyTool());
  }

  public ExitCode run(List<String> args) {
    PacemakerCommand command = args.isEmpty() ? null : commands.get(args.getFirst());
    if (command == null) {
      terminal.err().println("there are the commands " + String.join(", ", commands.keySet()));
      return ExitCode.USAGE;
    }
    try {
      return run(command, args.subList(1, args.size()));
    } catch (AdminException e) {
      terminal.err().println(command.name() + ": " + e.getMessage());
      boolean detailed =
          terminal.interactive()
              || args.contains("--verbose")
              || args.stream().anyMatch(arg -> arg.matches("-V+"));
      if (!e.remedy().isEmpty() && (detailed || !ToolException.isTerse(e))) {
        terminal.err().println("  " + e.remedy());
      }
      return ExitCode.of(e);
    }
  }

  private ExitCode run(PacemakerCommand command, List<String> args) throws AdminException {
    Options options = options(command);
    try {
      CommandLine line = parse(options, args);
      if (line.hasOption("help") || line.hasOption("help-all")) {
        terminal.out().print(Help.ofProgram(command.name(), command.summary(), options));
        return ExitCode.OK;
      }
      if (line.hasOption("version")) {
        printVersion(line, ShellQuoting.line(command.name(), args));
        return ExitCode.OK;
      }
      command.check(line);
      return run(command, line, ShellQuoting.line(command.name(), args));
    } catch (ParseException e) {
      throw AdminException.usage(
          Objects.requireNonNullElse(e.getMessage(), "the options are wrong"),
          "See: " + command.name() + " --help");
    } catch (OutOfMemoryError e) {
      throw ToolException.outOfMemory();
    }
  }

  private void printVersion(CommandLine line, String request) {
    if (OutputFormat.isXml(line)) {
      PacemakerXmlResultWriter.print(
          terminal, request, List.of(PacemakerdTool.version()), ExitCode.OK);
    } else {
      terminal.line(Version.pacemakerLine());
    }
  }

  private ExitCode run(PacemakerCommand command, CommandLine line, String request)
      throws AdminException {
    String file = line.getOptionValue(PacemakerOptions.OUTPUT_TO, "-");
    if (file.equals("-")) {
      return run(command, line, request, terminal);
    }
    try (PrintStream out = new PrintStream(file, StandardCharsets.UTF_8)) {
      Terminal written = new Terminal(out, terminal.err(), false);
      return run(command, line, request, written);
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, file + " can't be written: " + e, "Name another file.");
    }
  }

  private ExitCode run(PacemakerCommand command, CommandLine line, String request, Terminal written)
      throws AdminException {
    try (Context context = Context.of(line, written, environment, request)) {
      try {
        return command.answer(context, line, request);
      } catch (AdminException e) {
        if (!OutputFormat.isXml(line)) {
          throw e;
        }
        String why = command.name() + ": " + e.getMessage();
        PacemakerXmlResultWriter.printFailure(context, ImmutableList.of(), ExitCode.of(e), why);
        return ExitCode.of(e);
      }
    }
  }

  /** Parses a command line. The result is empty if {@link #run} would reject it. */
  Optional<CommandLine> read(List<String> args) {
    PacemakerCommand command = args.isEmpty() ? null : commands.get(args.getFirst());
    try {
      return command == null
          ? Optional.empty()
          : Optional.of(parse(options(command), args.subList(1, args.size())));
    } catch (ParseException e) {
      return Optional.empty();
    }
  }

  private static CommandLine parse(Options options, List<String> args) throws ParseException {
    CommandLine line = parseAsGiven(options, args);
    Optional<List<String>> resolved = OptionAlias.resolved(line);
    return resolved.isPresent() ? parseAsGiven(options, resolved.get()) : line;
  }

  private static CommandLine parseAsGiven(Options options, List<String> args)
      throws ParseException {
    return DefaultParser.builder()
        .setAllowPartialMatching(false)
        .setStripLeadingAndTrailingQuotes(false)
        .get()
        .parse(options, args.toArray(String[]::new));
  }

  private static Options options(PacemakerCommand command) {
    Options own = command.options();
    Options all = new Options();
    own.getOptions().forEach(all::addOption);
    Options common =
        new PacemakerOptions().flagAlias("V", "verbose").flagAlias("", "text-fancy").get();
    common.getOptions().stream()
        .filter(option -> !own.hasLongOption(option.getLongOpt()))
        .filter(option -> option.getOpt() == null || !own.hasShortOption(option.getOpt()))
        .forEach(all::addOption);
    Context.OPTIONS.getOptions().stream()
        .map(option ->
            Option.builder()
                .longOpt(option.getLongOpt())
                .hasArg()
                .argName(option.getArgName())
                .desc(option.getDescription())
                .get())
        .forEach(all::addOption);
    all.addOption(Option.builder("?").longOpt("help").desc("Show this help.").get());
    all.addOption(Option.builder("$").longOpt("version").desc("Show the version.").get());
    if (!all.hasLongOption("help-all")) {
      Option.Builder option = all.hasShortOption("h") ? Option.builder() : Option.builder("h");
      all.addOption(option.longOpt("help-all").desc("The same as --help.").get());
    }
    return all;
  }
}
