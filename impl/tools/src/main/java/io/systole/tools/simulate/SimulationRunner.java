package io.systole.tools.simulate;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.simulate.SimulationResult;
import io.systole.posix.PrivateFiles;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Simulation;
import io.systole.scheduler.simulate.SimulationRequest;
import io.systole.scheduler.state.Origin;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.jspecify.annotations.Nullable;

/** Runs the simulation that a command line requests, and writes the requested files. */
final class SimulationRunner {

  private final Context context;
  private final CommandLine line;

  SimulationRunner(Context context, CommandLine line) {
    this.context = context;
    this.line = line;
  }

  /**
   * Runs the simulation, and prints its report.
   *
   * @param words the command line as it was given
   */
  ExitCode run(String words) throws AdminException {
    SimulateOptions.checkFormat(line);
    if (line.hasOption("profile")) {
      return SchedulerBenchmark.run(line, context.terminal(), Instant.now().getEpochSecond());
    }
    SimulationRequest request =
        SimulateOptions.request(line, words, Instant.now().getEpochSecond());
    Element cib = CibSource.of(context, line);
    Optional<String> refusal = refusal(cib);
    if (refusal.isPresent()) {
      context.terminal().err().println(refusal.get());
      return ExitCode.CONFIGURATION;
    }
    Simulation.Outcome outcome = simulate(cib, request);
    print(outcome.complaints(), outcome.report());
    return exitCode(outcome.end());
  }

  /** Runs the simulation without printing. An unusable CIB causes an exception. */
  SimulationResult ask(String words) throws AdminException {
    SimulationRequest request =
        SimulateOptions.request(line, words, Instant.now().getEpochSecond());
    Element cib = CibSource.of(context, line);
    Optional<SimulationResult> real =
        request.origin() == Origin.LIVE
            ? context.cib().askIfRestricted(new SimulationResult.Simulated(request))
            : Optional.empty();
    // Skip the CIB's validation for a user with access lists: the visible part might be invalid.
    Optional<String> refusal = real.isEmpty() ? refusal(cib) : Optional.empty();
    if (refusal.isPresent()) {
      throw new AdminException(Kind.CONFIGURATION, refusal.get(), "See systole verify.");
    }
    SimulationResult own = SimulationResult.of(simulate(cib, request));
    return real.isEmpty() || real.get().hasFactsOf(own) ? own : corrected(own, real.get(), request);
  }

  /**
   * Combines two simulations for a user who may read only a part of the CIB. Most of the result is
   * taken from the simulation of the whole CIB ({@code real}). Access lists cannot filter scores,
   * XML and files, so those are taken from the simulation of the user's part ({@code own}).
   */
  private SimulationResult corrected(
      SimulationResult own, SimulationResult real, SimulationRequest request) {
    boolean unfiltered =
        request.scores() || request.utilization() || !request.xmlFor().isEmpty() || hasReportFile();
    boolean files =
        Stream.of("save-graph", "save-dotfile", "save-output", "in-place")
            .anyMatch(line::hasOption);
    ImmutableList.Builder<String> complaints =
        ImmutableList.<String>builder().addAll(real.complaints());
    if (unfiltered || files) {
      complaints.add(
          "warning: scores, XML and files come from the part of the CIB that you may read, and"
              + " the cluster would act differently");
    }
    return new SimulationResult(
        real.end(),
        real.before(),
        real.steps(),
        real.after(),
        complaints.build(),
        unfiltered ? own.report() : real.report());
  }

  void print(List<String> complaints, String report) {
    complaints.forEach(context.terminal().err()::println);
    if (!hasReportFile()) {
      context.terminal().out().print(report);
    }
  }

  static ExitCode exitCode(Simulation.End end) {
    return end == Simulation.End.DONE ? ExitCode.OK : ExitCode.ERROR;
  }

  private Optional<String> refusal(Element cib) throws AdminException {
    return CibSource.origin(line) == Origin.SAVED || context.isOfFile()
        ? SavedCib.refusal(cib)
        : Optional.empty();
  }

  private boolean hasReportFile() {
    return !line.getOptionValue("output-to", "-").equals("-");
  }

  private Simulation.Outcome simulate(Element cib, SimulationRequest request)
      throws AdminException {
    Simulation.Outcome outcome = Simulation.run(cib, request);
    save("save-input", () -> Xml.writeBare(outcome.input()));
    Plan plan = outcome.plan();
    if (plan != null) {
      save("save-graph", () -> Xml.writeBare(plan.graph().toXml()));
      save("save-dotfile", () -> outcome.dot(line.hasOption("all-actions")));
    }
    saveOutput(outcome.output());
    if (hasReportFile()) {
      save("output-to", outcome::report);
    }
    return outcome;
  }

  private void saveOutput(@Nullable Element output) throws AdminException {
    if (output == null) {
      return;
    }
    save("save-output", () -> Xml.writeBare(output));
    if (line.hasOption("in-place") && line.hasOption("xml-file")) {
      save("xml-file", () -> Xml.writeBare(output));
    } else if (line.hasOption("in-place") && !line.hasOption("xml-pipe") && context.isOfFile()) {
      // Store the result only in a file: a live cluster would take the simulated state as real.
      CibAccess access = context.cib();
      if (context.environment(CibAccess.USER_VARIABLE).isEmpty()) {
        access.overwrite(output);
      } else {
        access.edit(Element.of("replace", "section", "").plus(output));
      }
    }
  }

  /** Overwrites the file in place, because the calling program might still have it open. */
  private void save(String option, Supplier<String> content) throws AdminException {
    String name = line.getOptionValue(option);
    if (name == null) {
      return;
    }
    Path file = Path.of(name);
    String text = content.get();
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
