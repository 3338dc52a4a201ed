package io.systole.tools.cluster;

import io.systole.admin.AdminException;
import io.systole.admin.nodes.Drain;
import io.systole.setup.nodes.SetupProcedure;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.Terminal;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** Prints and runs the procedures of the commands that set up machines. */
final class SetupStepPrinter {

  private SetupStepPrinter() {}

  static Option dryRun() {
    return CommandOptions.flag(
        ChangeOutput.DRY_RUN, "Make all checks and print the steps, but change nothing.");
  }

  static Option timeout() {
    return CommandOptions.value(
        "timeout", "SECONDS", "How long each wait may take (default: 600).");
  }

  static boolean isDryRun(CommandLine line) {
    return line.hasOption(ChangeOutput.DRY_RUN);
  }

  /** Prints each step, and runs it unless this is a dry run. Warnings come last. */
  static void follow(SetupProcedure procedure, Terminal terminal, CommandLine line)
      throws AdminException {
    if (isDryRun(line)) {
      procedure.steps().forEach(step -> print(step, terminal));
    } else {
      procedure.run(step -> print(step, terminal));
    }
    procedure.warnings().forEach(warning -> terminal.err().println("warning: " + warning));
  }

  /** Prints the moves and the problems that a shutdown of the node would cause now. */
  static void printDrain(Context context, String node) throws AdminException {
    Drain.Outlook outlook = new Drain(context, node, Drain.DEFAULT_LIMIT).outlook();
    outlook.moves().forEach(move -> context.terminal().line("    " + move));
    outlook.obstacles().forEach(obstacle -> context.terminal().line("    problem: " + obstacle));
  }

  static void conclude(Terminal terminal, CommandLine line, String result) {
    terminal.line(isDryRun(line) ? "Nothing was changed." : result);
  }

  private static void print(SetupProcedure.Step step, Terminal terminal) {
    terminal.line(step.title());
    step.details().forEach(detail -> terminal.line(("    " + detail).stripTrailing()));
  }
}
