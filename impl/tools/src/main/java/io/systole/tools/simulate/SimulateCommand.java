package io.systole.tools.simulate;

import io.systole.admin.AdminException;
import io.systole.admin.simulate.SimulationResult;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole simulate}: shows what the cluster would do, or runs scheduler test cases. */
public final class SimulateCommand implements ReadingCommand<SimulationResult> {

  private static final String WORDS = "systole simulate";

  @Override
  public Usage usage() {
    return new Usage("simulate", "", "Show what the cluster would do")
        .description(
            "Plans a transition for the CIB of a file or of the running cluster, executes it on a"
                + " copy of the cluster's state, and shows the status before and after. Nothing is"
                + " done to the cluster. The options are those of crm_simulate.")
        .example("-LS --node-fail node2", "shows what the loss of node2 would mean")
        .example("-x cib.xml -RsQ", "prints the scores for a saved CIB")
        .example("--suite DIR --out DIR", "runs a regression suite")
        .options(SimulateOptions.all())
        .option(
            folder("suite", "Run all cases of a suite: manifest.tsv, and xml/NAME.xml for each."))
        .option(
            folder(
                "out", "With --suite: write exp/, summary/, scores/ and dot/ of all cases here."));
  }

  private static Option folder(String name, String description) {
    return CommandOptions.value(name, "DIR", description);
  }

  @Override
  public Class<SimulationResult> result() {
    return SimulationResult.class;
  }

  @Override
  public SimulationResult ask(Context context, CommandLine line) throws AdminException {
    return new SimulationRunner(context, line).ask(WORDS);
  }

  @Override
  public void print(Context context, CommandLine line, SimulationResult result) {
    new SimulationRunner(context, line).print(result.complaints(), result.report());
  }

  @Override
  public ExitCode exitCode(SimulationResult result) {
    return SimulationRunner.exitCode(result.end());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    String suite = line.getOptionValue("suite");
    if (suite == null && !line.hasOption("profile")) {
      return ReadingCommand.super.run(context, line);
    }
    if (JsonOutput.isAsked(line)) {
      throw AdminException.usage(
          "--suite and --profile have no JSON output", "Leave --output-as=json out.");
    }
    if (suite == null) {
      return new SimulationRunner(context, line).run(WORDS);
    }
    String out = line.getOptionValue("out");
    if (out == null) {
      throw AdminException.usage("--out is missing", "Name the folder for the results.");
    }
    return SimulationSuiteRunner.run(Path.of(suite), Path.of(out), context.terminal());
  }
}
