package io.systole.tools.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.conformance.Protocol;
import io.systole.conformance.SpecCheck;
import io.systole.conformance.Specifications;
import io.systole.conformance.run.ClusterRunCheck;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceProblem;
import io.systole.kernel.trace.TraceReader;
import io.systole.kernel.trace.TraceReport;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole trace validate}: checks that traces are complete and unaltered. */
public final class ValidateCommand implements ReadingCommand<ValidateCommand.Verdicts> {

  private static final Option TOGETHER =
      CommandOptions.flag(
          "together",
          "Take all files for traces of one run, so that messages between them are checked.");

  private static final Option SPEC =
      Option.builder()
          .longOpt("spec")
          .optionalArg(true)
          .argName("PROTOCOL")
          .desc(
              "Also check each step against its TLA+ specification: "
                  + ProtocolNames.TRACED
                  + ". Without a name, all of them. Compare what is received with what was sent,"
                  + " and check the promises over the whole run.")
          .get();

  @Override
  public Usage usage() {
    return new Usage("trace validate", "FILE...", "Check traces")
        .description(
            "A trace is refused if it is empty, cut, or changed: each machine's steps have to be a"
                + " chain of states, each state has to have its digest, a refused event has to"
                + " leave all as it was, and each message has to have been sent once, before it was"
                + " received. A folder stands for the files in it that end in .ndjson. The status"
                + " is 0 if nothing is wrong, and 65 otherwise.")
        .example("run.ndjson", "checks one trace")
        .example(
            "--spec=fencing run.ndjson",
            "also checks what the fencers did against their specification")
        .example("--together /var/lib/systole/traces", "checks the traces of all processes as one")
        .option(TOGETHER)
        .option(SPEC)
        .option(OutputFormat.option());
  }

  public record Verdicts(ImmutableList<Verdict> traces) {}

  record Verdict(String name, TraceReport report, Optional<SpecCheck.Report> spec) {

    Verdict(String name, TraceReport report) {
      this(name, report, Optional.empty());
    }

    Verdict with(SpecCheck.Report found, List<TraceProblem> ofRun) {
      ImmutableList<TraceProblem> all =
          ImmutableList.sortedCopyOf(
              Comparator.comparingLong(TraceProblem::line),
              Iterables.concat(found.problems(), ofRun));
      return new Verdict(
          name, new TraceReport(report.steps(), report.faults(), all), Optional.of(found));
    }

    boolean isGood() {
      return report.problems().isEmpty();
    }
  }

  @Override
  public Class<Verdicts> result() {
    return Verdicts.class;
  }

  @Override
  public Verdicts ask(Context context, CommandLine line) throws AdminException {
    List<String> names = new ArrayList<>(line.getArgList());
    Set<Protocol> protocols = EnumSet.allOf(Protocol.class);
    String word = line.getOptionValue("spec");
    if (word != null && Protocol.named(word).isEmpty() && Files.exists(Path.of(word))) {
      names.addFirst(word); // the option has no value, and a file follows it
    } else if (word != null) {
      protocols = EnumSet.of(ProtocolNames.read(word));
    }
    TraceFiles files = TraceFiles.of(names);
    ImmutableList<Verdict> verdicts = judge(files, line.hasOption("together"));
    if (line.hasOption("spec")) {
      verdicts = specified(verdicts, files, protocols, line.hasOption("together"));
    }
    return new Verdicts(verdicts);
  }

  @Override
  public ExitCode exitCode(Verdicts verdicts) {
    return verdicts.traces().stream().allMatch(Verdict::isGood) ? ExitCode.OK : ExitCode.DATA;
  }

  @Override
  public void print(Context context, CommandLine line, Verdicts verdicts) {
    if (OutputFormat.isXml(line)) {
      Element.Builder all = Element.builder("traces");
      verdicts.traces().forEach(verdict -> all.child(xml(verdict)));
      OutputFormat.print(context.terminal(), "trace validate", all.build(), exitCode(verdicts));
    } else {
      verdicts.traces().forEach(verdict -> text(verdict, context.terminal()));
    }
  }

  private static ImmutableList<Verdict> judge(TraceFiles files, boolean together)
      throws AdminException {
    List<ImmutableList<String>> traces = files.read();
    ImmutableList.Builder<Verdict> verdicts = ImmutableList.builder();
    boolean good = true;
    for (int i = 0; i < traces.size(); i++) {
      Path file = files.files().get(i);
      Verdict verdict = new Verdict(file.toString(), TraceReader.read(traces.get(i)));
      good &= verdict.isGood();
      verdicts.add(verdict);
    }
    if (together && good) {
      verdicts.add(new Verdict("all together", TraceReader.read(files.merged())));
    }
    return verdicts.build();
  }

  /** Checks each well-formed trace against the TLA+ specifications. */
  private static ImmutableList<Verdict> specified(
      List<Verdict> verdicts, TraceFiles files, Set<Protocol> protocols, boolean together)
      throws AdminException {
    List<Verdict> all = new ArrayList<>(verdicts);
    try (Specifications specifications = Specifications.open()) {
      Map<String, List<String>> traces = new LinkedHashMap<>();
      for (int i = 0; i < files.files().size(); i++) {
        if (all.get(i).isGood()) {
          traces.put(all.get(i).name(), TraceFiles.lines(files.files().get(i)));
        }
      }
      ImmutableListMultimap<String, TraceProblem> ofRuns = ofRuns(traces, together);
      for (int i = 0; i < files.files().size(); i++) {
        Verdict verdict = all.get(i);
        List<String> lines = traces.get(verdict.name());
        if (lines != null) {
          SpecCheck.Report ofSteps = SpecCheck.of(specifications, protocols, lines);
          all.set(i, verdict.with(ofSteps, ofRuns.get(verdict.name())));
        }
      }
      // Drop the verdict "all together: OK" if any trace has failed, because it would mislead.
      if (all.size() > files.files().size()
          && !all.stream().allMatch(Verdict::isGood)
          && all.getLast().isGood()) {
        all.removeLast();
      }
    } catch (TlcException | JsonException e) {
      throw ProtocolNames.unchecked(e);
    }
    long checked =
        all.stream().flatMap(one -> one.spec().stream()).mapToLong(SpecCheck.Report::checked).sum();
    if (checked == 0 && all.stream().allMatch(Verdict::isGood)) {
      throw new AdminException(
          Kind.DATA,
          "no step is of a protocol that was asked for, so nothing was checked",
          "Name the traces of the controller, the CIB manager or the fencer.");
    }
    return ImmutableList.copyOf(all);
  }

  /**
   * Checks the rules that involve several nodes or daemons. All traces of single daemons are
   * checked together, as one run. Every other trace counts as a separate run, unless {@code
   * together} is true.
   */
  private static ImmutableListMultimap<String, TraceProblem> ofRuns(
      Map<String, List<String>> traces, boolean together) throws JsonException {
    ImmutableListMultimap.Builder<String, TraceProblem> problems = ImmutableListMultimap.builder();
    Map<String, List<String>> parts = new LinkedHashMap<>();
    for (Map.Entry<String, List<String>> trace : traces.entrySet()) {
      if (together || ClusterRunCheck.isOfOneRole(trace.getValue().getFirst())) {
        parts.put(trace.getKey(), trace.getValue());
      } else {
        problems.putAll(ClusterRunCheck.of(Map.ofEntries(trace)));
      }
    }
    return problems.putAll(ClusterRunCheck.of(parts)).build();
  }

  private static void text(Verdict verdict, Terminal terminal) {
    TraceReport report = verdict.report();
    for (TraceProblem problem : report.problems()) {
      terminal.line(
          verdict.name()
              + ":"
              + problem.line()
              + ": "
              + terminal.bad(problem.kind().name())
              + ": "
              + problem.detail());
    }
    terminal.line(
        verdict.name()
            + ": "
            + (verdict.isGood() ? terminal.good("OK") : report.problems().size() + " problems")
            + ", "
            + report.steps()
            + " steps, "
            + report.faults()
            + " faults"
            + verdict.spec().map(ValidateCommand::figures).orElse(""));
  }

  private static String figures(SpecCheck.Report spec) {
    return "; "
        + spec.checked()
        + " steps checked against specifications"
        + (spec.unspecified() == 0 ? "" : ", " + spec.unspecified() + " not specified");
  }

  private static Element xml(Verdict verdict) {
    Element.Builder trace =
        Element.builder("trace")
            .attribute("file", verdict.name())
            .attribute("steps", verdict.report().steps())
            .attribute("faults", verdict.report().faults())
            .attribute("checked", verdict.spec().map(spec -> Long.toString(spec.checked())))
            .attribute("valid", Boolean.toString(verdict.isGood()));
    for (TraceProblem problem : verdict.report().problems()) {
      trace.child(
          Element.of(
              "problem",
              "line",
              Long.toString(problem.line()),
              "kind",
              problem.kind().name(),
              "detail",
              problem.detail()));
    }
    return trace.build();
  }
}
