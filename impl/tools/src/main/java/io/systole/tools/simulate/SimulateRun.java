package io.systole.tools.simulate;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.SavedCib;
import io.systole.posix.PrivateFiles;
import io.systole.scheduler.Origin;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Request;
import io.systole.scheduler.simulate.Simulation;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.jspecify.annotations.Nullable;

/** Runs one simulation as a command line asks, and writes the files that it names. */
final class SimulateRun {

  private final Context context;
  private final CommandLine line;

  SimulateRun(Context context, CommandLine line) {
    this.context = context;
    this.line = line;
  }

  /**
   * Runs it.
   *
   * @param words the command line as it was given
   */
  ExitCode run(String words) throws AdminException {
    long clock = System.currentTimeMillis() / 1000;
    if (line.hasOption("profile")) {
      return Profile.run(line, context.terminal(), clock);
    }
    Request request = SimulateOptions.request(line, words, clock);
    Element cib = CibSource.of(context, line);
    if (CibSource.origin(line) == Origin.SAVED || context.isOfFile()) {
      Optional<String> refusal = SavedCib.refusal(cib);
      if (refusal.isPresent()) {
        context.terminal().err().println(refusal.get());
        return ExitCode.CONFIGURATION;
      }
    }
    PrintStream err = context.terminal().err();
    Simulation.Outcome outcome = Simulation.run(cib, request);
    outcome.complaints().forEach(err::println);
    save("save-input", Xml.writeBare(outcome.input()));
    Plan plan = outcome.plan();
    if (plan != null) {
      save("save-graph", Xml.writeBare(plan.graph().toXml()));
      save("save-dotfile", outcome.dot(line.hasOption("all-actions")));
    }
    saveOutput(outcome.output());
    if (line.hasOption("output-to") && !line.getOptionValue("output-to").equals("-")) {
      save("output-to", outcome.report());
    } else {
      context.terminal().out().print(outcome.report());
    }
    return outcome.end() == Simulation.End.DONE ? ExitCode.OK : ExitCode.ERROR;
  }

  private void saveOutput(@Nullable Element output) throws AdminException {
    if (output == null) {
      return;
    }
    save("save-output", Xml.writeBare(output));
    if (line.hasOption("in-place") && line.hasOption("xml-file")) {
      save("xml-file", Xml.writeBare(output));
    } else if (line.hasOption("in-place") && !line.hasOption("xml-pipe") && context.isOfFile()) {
      // Never the running cluster, which would believe what was only simulated.
      CibAccess access = context.cib();
      if (context.environment(CibAccess.USER_VARIABLE).isEmpty()) {
        access.overwrite(output);
      } else {
        access.edit(Element.of("replace", "section", "").plus(output));
      }
    }
  }

  /** Writes in place: front ends hold the file open. */
  private void save(String option, String text) throws AdminException {
    String name = line.getOptionValue(option);
    if (name == null) {
      return;
    }
    Path file = Path.of(name);
    try {
      if (!Files.exists(file) || Files.isRegularFile(file)) {
        PrivateFiles.overwrite(file, text);
      } else {
        PrivateFiles.write(file, text);
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "'" + name + "' cannot be written: " + e, "Name another file.");
    }
  }
}
