package io.systole.tools.trace;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.posix.PrivateFiles;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;

/** {@code systole trace diagram}: draws a trace as a sequence diagram. */
public final class DiagramCommand implements Command {

  /** The most steps that are drawn. A diagram with more steps would be unreadable. */
  private static final int MAX_STEPS = 2000;

  @Override
  public Usage usage() {
    return new Usage("trace diagram", "FILE...", "Draw traces as a sequence diagram")
        .description(
            "The picture is SVG: a line of life for each machine of each node, a row for each step,"
                + " and an arrow for each message. An event that was refused is hollow. At most "
                + MAX_STEPS
                + " steps are drawn; choose them with the options.")
        .example("run.ndjson > run.svg", "draws all steps")
        .example(
            "traces --machine Controller --to 300 -o join.svg",
            "draws how the controllers came together")
        .options(StepFilter.options())
        .value('o', "output", "FILE", "Write the picture there instead of to standard output.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    StepFilter selection = StepFilter.of(line);
    ImmutableList<TraceStep> chosen =
        StepFilter.steps(line.getArgList()).stream()
            .filter(selection::has)
            .collect(ImmutableList.toImmutableList());
    if (chosen.isEmpty()) {
      throw new AdminException(
          Kind.NO_SUCH, "no step is chosen", "See them with systole trace replay.");
    }
    if (chosen.size() > MAX_STEPS) {
      throw new AdminException(
          Kind.ERROR,
          chosen.size() + " steps are more than the " + MAX_STEPS + " that can be drawn",
          "Choose with --node, --machine, --from and --to.");
    }
    String svg = SequenceDiagram.of(chosen);
    String output = line.getOptionValue("output");
    if (output == null) {
      context.terminal().document(svg);
      return ExitCode.OK;
    }
    try {
      PrivateFiles.write(Path.of(output), svg);
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, output + " can't be written: " + e, "Name another file.");
    }
    context.terminal().line(output + ": " + chosen.size() + " steps");
    return ExitCode.OK;
  }
}
