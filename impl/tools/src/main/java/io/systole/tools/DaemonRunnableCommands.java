package io.systole.tools;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.access.CibAccess;
import io.systole.daemons.commands.HostedCommands;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import java.io.PrintStream;
import java.util.OptionalInt;
import org.apache.commons.cli.CommandLine;

/**
 * The commands that a daemon is allowed to run for their caller. Such a command ends by itself, and
 * connects only to the node's daemons. It does not need the caller's files, standard input or
 * terminal.
 */
public final class DaemonRunnableCommands implements HostedCommands {
  /** Commands that a daemon may run, whether they query or change something. */
  private static final ImmutableSet<String> COMMANDS =
      ImmutableSet.of(
          "attrd_updater",
          "cibadmin",
          "crm_attribute",
          "crm_failcount",
          "crm_master",
          "crm_node",
          "crm_standby",
          "crm_ticket",
          "crmadmin");

  /** Commands that a daemon may run only if one of the listed options is given. */
  private static final ImmutableMap<String, ImmutableSet<String>> OPERATIONS =
      ImmutableMap.of(
          "crm_mon",
          ImmutableSet.of("one-shot", "output-as", "as-xml", "simple-status"),
          "crm_resource",
          ImmutableSet.of(
              "list",
              "list-raw",
              "query-xml",
              "locate",
              "get-parameter",
              "move",
              "ban",
              "clear",
              "list-standards",
              "list-ocf-providers",
              "list-ocf-alternatives",
              "list-options"),
          "crm_verify",
          ImmutableSet.of("live-check"),
          "pacemakerd",
          ImmutableSet.of("features", "metadata"),
          "stonith_admin",
          ImmutableSet.of("history", "last", "fence", "reboot", "unfence"));

  private static final ImmutableSet<String> ABOUT_THE_COMMAND =
      ImmutableSet.of("help", "help-all", "version");

  private static final ImmutableSet<String> NEED_A_PROCESS =
      ImmutableSet.of(
          "config", "daemonize", "output-to", "save-xml", "xml-file", "xml-pipe", "wait");

  @Override
  public OptionalInt run(
      ImmutableList<String> arguments,
      ImmutableMap<String, String> environment,
      PrintStream out,
      PrintStream err) {
    Terminal terminal = new Terminal(out, err, false);
    PacemakerCommands commands =
        new PacemakerCommands(
            PacemakerCommands.all(),
            terminal,
            name ->
                environment.getOrDefault(
                    name.equals(CibAccess.FILE_VARIABLE) ? COPY_OF_CIB_FILE : name, ""));
    // With CIB_file, the daemon gets only a copy of the caller's file, and changes would be lost.
    // So accept only crm_mon, which never changes the CIB.
    if (environment.containsKey(COPY_OF_CIB_FILE) && !arguments.getFirst().equals("crm_mon")) {
      return OptionalInt.empty();
    }
    boolean live = environment.keySet().stream().noneMatch(name -> name.startsWith("CIB_"));
    if (!live
        || commands.read(arguments).filter(line -> isBrief(arguments.getFirst(), line)).isEmpty()) {
      return OptionalInt.empty();
    }
    ExitCode code = commands.run(arguments);
    terminal.out().flush();
    terminal.err().flush();
    return OptionalInt.of(code.status());
  }

  private static boolean isBrief(String command, CommandLine line) {
    return !hasAny(line, NEED_A_PROCESS)
        && !hasTwoDocuments(line)
        && (COMMANDS.contains(command)
            || hasAny(line, ABOUT_THE_COMMAND)
            || hasAny(line, OPERATIONS.getOrDefault(command, ImmutableSet.of())));
  }

  /**
   * Whether {@code --xml-text} occurs twice. The user may have typed it only once, since relay.c
   * rewrites {@code --xml-file} to {@code --xml-text} for the daemon. Such a command runs in its
   * own process, so that the error message names the options as typed.
   */
  private static boolean hasTwoDocuments(CommandLine line) {
    return line.hasOption("xml-text") && line.getOptionValues("xml-text").length > 1;
  }

  private static boolean hasAny(CommandLine line, ImmutableSet<String> options) {
    return options.stream().anyMatch(line::hasOption);
  }
}
