package io.systole.tools.trace;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.StateChange;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole trace replay}: prints a trace step by step, with the changes of state. */
public final class ReplayCommand implements Command {

  private static final Option STATE =
      CommandOptions.flag("state", "Show the whole state after each step.");

  private static final Option WHOLE = CommandOptions.flag("whole", "Do not shorten long values.");

  /** The most characters shown of a value, unless {@code --whole} is given. */
  private static final int LONGEST = 160;

  @Override
  public Usage usage() {
    return new Usage("trace replay", "FILE...", "Show traces step by step")
        .description(
            "For each step: who took it, the event with its arguments and cause, which parts of the"
                + " state changed, and what the world was asked for. Several files, or a folder,"
                + " are put into one order that agrees with the messages.")
        .example("run.ndjson", "shows all steps")
        .example("traces --node node1 --machine Controller", "shows what one node's controller did")
        .example(
            "run.ndjson --from 40 --to 40 --state --whole",
            "shows one step with all that is known of it")
        .options(StepFilter.options())
        .option(STATE)
        .option(WHOLE);
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    StepFilter selection = StepFilter.of(line);
    Terminal terminal = context.terminal();
    int longest = line.hasOption("whole") ? Integer.MAX_VALUE : LONGEST;
    Map<TraceStep.Who, Json> states = new TreeMap<>(Comparator.comparing(Object::toString));
    long shown = 0;
    for (TraceStep step : StepFilter.steps(line.getArgList())) {
      Json before =
          step.initial().equals(Json.MISSING)
              ? states.getOrDefault(step.who(), Json.MISSING)
              : step.initial();
      if (!step.isFault()) {
        states.put(step.who(), step.state());
      }
      if (selection.has(step)) {
        shown++;
        show(step, before, terminal, longest);
        if (line.hasOption("state") && !step.isFault()) {
          terminal.line("  = " + cut(CanonicalJson.json(step.state()), longest));
        }
      }
    }
    if (shown == 0) {
      throw new AdminException(
          Kind.NO_SUCH, "no step is chosen", "Look at the trace without options first.");
    }
    return ExitCode.OK;
  }

  private static void show(TraceStep step, Json before, Terminal terminal, int longest) {
    String args = cut(CanonicalJson.json(step.args()), longest);
    if (step.isFault()) {
      terminal.line(
          terminal.faint(step.index()) + " " + terminal.bad("* " + step.action()) + " " + args);
      return;
    }
    terminal.line(
        terminal.faint(step.index())
            + " "
            + step.who()
            + ": "
            + terminal.bold(step.action())
            + " "
            + args
            + terminal.faint(" <- " + step.cause()));
    if (!step.refused().isEmpty()) {
      terminal.line("  refused: " + terminal.bad(step.refused()));
    }
    for (StateChange change : StateChange.between(before, step.state())) {
      terminal.line("  ~ " + cut(change.toString(), longest));
    }
    for (Json effect : step.effects()) {
      terminal.line("  > " + cut(CanonicalJson.json(effect), longest));
    }
  }

  private static String cut(String text, int longest) {
    return text.length() <= longest ? text : text.substring(0, longest - 3) + "...";
  }
}
