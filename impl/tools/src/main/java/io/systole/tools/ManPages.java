package io.systole.tools;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionDefinition;
import io.systole.cib.options.OptionScope;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.simulate.SimulateCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Generates the manual pages and the shell completion from the usage of each command. */
public final class ManPages {

  private static final String MANUAL = ".PP\nThe manual is in /usr/share/doc/systole.\n";

  /** The exit statuses on every page. Commands with {@code --dry-run} list some more. */
  private static final ImmutableList<ExitCode> OF_ALL =
      ImmutableList.of(
          ExitCode.OK,
          ExitCode.ERROR,
          ExitCode.NOT_ALLOWED,
          ExitCode.USAGE,
          ExitCode.UNAVAILABLE,
          ExitCode.CONFIGURATION,
          ExitCode.NO_SUCH);

  private static final ImmutableList<ExitCode> OF_CHANGES =
      ImmutableList.of(
          ExitCode.INVALID_PARAMETER,
          ExitCode.OLD,
          ExitCode.NO_QUORUM,
          ExitCode.UNSAFE,
          ExitCode.TIMEOUT);

  private ManPages() {}

  /**
   * Writes {@code man1/*.1}, {@code man7/*.7}, {@code man8/*.8} and {@code systole.bash} below a
   * folder.
   *
   * @param arguments the folder
   */
  public static void main(String[] arguments) throws IOException {
    write(Path.of(arguments[0]));
  }

  static void write(Path folder) throws IOException {
    Path users = Files.createDirectories(folder.resolve("man1"));
    Path administrators = Files.createDirectories(folder.resolve("man8"));
    CommandTable table = CommandTable.all();
    Files.writeString(users.resolve("systole.1"), overview(table));
    for (Command command : table.commands().values()) {
      String name = pageName(command);
      Files.writeString(users.resolve(name + ".1"), page(name, command, table));
    }
    for (PacemakerCommand command : PacemakerCommands.all()) {
      Files.writeString(
          administrators.resolve(command.name() + ".8"),
          page(command.name(), command.summary(), command.options()));
    }
    Usage simulate = new SimulateCommand().usage();
    Files.writeString(
        administrators.resolve("crm_simulate.8"),
        page("crm_simulate", simulate.summary(), simulate.options()));
    Path conventions = Files.createDirectories(folder.resolve("man7"));
    Files.writeString(conventions.resolve("systole-cib-options.7"), cibOptions());
    Files.writeString(folder.resolve("systole.bash"), ShellCompletion.bash(table));
  }

  private static String overview(CommandTable table) {
    StringBuilder out = head("systole", 1, "runs services on a cluster of nodes");
    out.append(".B systole\nCOMMAND [ARGUMENT...] [OPTION...]\n.SH COMMANDS\n");
    HelpTopic.sort(table.commands().values())
        .asMap()
        .forEach((topic, commands) -> {
          out.append(".SS ").append(text(topic.title())).append('\n');
          for (Command command : commands) {
            Usage usage = command.usage();
            out.append(".TP\n.B ").append(text(usage.words())).append('\n');
            out.append(text(usage.summary())).append(". See\n.BR ");
            out.append(text(pageName(command))).append(" (1).\n");
          }
        });
    out.append(".SH ENVIRONMENT\n.TP\n.B SYSTOLE_CONFIG\n");
    out.append("The node's configuration, in place of /etc/systole/systole.xml.\n");
    statuses(List.of(ExitCode.values()), out);
    out.append(".SH SEE ALSO\n.BR systoled (1),\n.BR systole\\-cib\\-options (7)\n");
    return out.append(MANUAL).toString();
  }

  private static String pageName(Command command) {
    return "systole-" + command.usage().words().replace(' ', '-');
  }

  private static void statuses(List<ExitCode> codes, StringBuilder out) {
    out.append(".SH EXIT STATUS\n");
    for (ExitCode code : codes) {
      out.append(".TP\n.B ").append(code.status()).append('\n');
      out.append(text(code.description())).append('\n');
    }
  }

  /** Writes SEE ALSO: the commands with the same first word, or else the same topic. */
  private static void references(Command command, CommandTable table, StringBuilder out) {
    List<Command> related = table.group(Systole.split(command.usage().words()).getFirst());
    out.append(".SH SEE ALSO\n");
    for (Command other :
        related.isEmpty()
            ? HelpTopic.sort(table.commands().values()).get(HelpTopic.of(command))
            : related) {
      if (!other.equals(command)) {
        out.append(".BR ").append(text(pageName(other))).append(" (1),\n");
      }
    }
    out.append(".BR systole (1)\n").append(MANUAL);
  }

  private static String page(String name, Command command, CommandTable table) {
    Usage usage = command.usage();
    StringBuilder out = head(name, 1, usage.summary());
    out.append(".B systole ").append(text(usage.words())).append('\n');
    out.append(text(usage.arguments() + " [OPTION...]")).append('\n');
    if (!usage.description().isEmpty()) {
      out.append(".SH DESCRIPTION\n").append(text(usage.description())).append('\n');
    }
    options(Systole.optionsOf(command), out);
    out.append(".SH EXAMPLES\n");
    for (Usage.Example example : usage.examples()) {
      out.append(".TP\n.B ").append(text(example.line())).append('\n');
      out.append(text(example.effect())).append('\n');
    }
    boolean changes = Systole.optionsOf(command).hasLongOption(ChangeOutput.DRY_RUN);
    statuses(
        Stream.concat(OF_ALL.stream(), OF_CHANGES.stream().filter(_ -> changes)).sorted().toList(),
        out);
    out.append(".PP\nThe other statuses are listed in\n.BR systole (1).\n");
    references(command, table, out);
    return out.toString();
  }

  private static String page(String name, String summary, Options options) {
    StringBuilder out = head(name, 8, summary);
    out.append(".B ").append(name).append("\nOPTION...\n");
    options(options, out);
    out.append(".SH EXIT STATUS\nThose of Pacemaker. They are listed in\n.BR systole (1).\n");
    return out.append(".SH SEE ALSO\n.BR systole (1)\n").toString();
  }

  private static String cibOptions() {
    StringBuilder out =
        head("systole-cib-options", 7, "what a configuration may set, with defaults");
    out.append(text("Each is set in the CIB: see systole options.")).append('\n');
    for (OptionScope scope : OptionScope.values()) {
      out.append(".SH ").append(text(scope.noun().toUpperCase(Locale.ROOT))).append('\n');
      for (CibOption option : scope.options()) {
        cibOption(option.facts(), out);
      }
    }
    return out.toString();
  }

  private static void cibOption(OptionDefinition facts, StringBuilder out) {
    out.append(".TP\n.B ").append(text(facts.word())).append('\n');
    out.append(text(facts.meaning())).append('\n');
    out.append(".br\n").append(text("Default: " + facts.standardForPeople())).append('\n');
    out.append(".br\n").append(text("Allowed: " + facts.allowed())).append('\n');
    if (!facts.olderNames().isEmpty()) {
      String names = "Older names: " + String.join(", ", facts.olderNames());
      out.append(".br\n").append(text(names)).append('\n');
    }
    out.append(".br\n").append(text("Since: " + facts.since()));
    out.append(facts.outworn() ? "; Pacemaker advises against it" : "");
    out.append(facts.obeyed() ? "\n" : "; it is accepted here and has no effect\n");
  }

  private static StringBuilder head(String name, int section, String summary) {
    StringBuilder out = new StringBuilder(".TH ");
    out.append(name.toUpperCase(Locale.ROOT)).append(' ').append(section);
    out.append(" \"\" \"Systole\"\n.SH NAME\n").append(text(name)).append(" \\- ");
    return out.append(text(summary)).append("\n.SH SYNOPSIS\n");
  }

  private static void options(Options options, StringBuilder out) {
    out.append(".SH OPTIONS\n");
    for (Option option : options.getOptions()) {
      out.append(".TP\n.B ");
      if (option.getOpt() != null) {
        out.append(text("-" + option.getOpt() + ", "));
      }
      out.append(text("--" + option.getLongOpt()));
      if (option.hasArg() && !option.getArgName().isEmpty()) {
        out.append('=').append(text(option.getArgName()));
      }
      out.append('\n').append(text(option.getDescription())).append('\n');
    }
  }

  /** Escapes backslashes, dashes and a leading control character for troff. */
  private static String text(String plain) {
    String escaped = plain.replace("\\", "\\e").replace("-", "\\-");
    return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
  }
}
