package io.systole.tools.rehearse;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.json.RecordJson;
import io.systole.admin.rehearse.Group;
import io.systole.admin.rehearse.Rehearsal;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.PictureFileOption;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.tools.simulate.CibSource;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** {@code systole rehearse}: simulates failures to find those that stop a service. */
public final class RehearseCommand implements ReadingCommand<Rehearsal.Findings> {
  @Override
  public Usage usage() {
    return new Usage("rehearse", "[CIB]", "Find the failures that stop a service")
        .description(
            "Plays failures of nodes, resources and fence devices on a copy of the"
                + " CIB, alone and in pairs. Nothing is changed. The status is 1 if a"
                + " single failure stops a service for good.")
        .example("--picture worst.svg", "rehearses the running cluster")
        .value("pairs", "NUMBER", "How many pairs of failures to play (2000).")
        .option(PictureFileOption.option("Draw the worst single failure there, as SVG."))
        .flag("json", "Print only the result of --output-as=json.");
  }

  @Override
  public Class<Rehearsal.Findings> result() {
    return Rehearsal.Findings.class;
  }

  @Override
  public Rehearsal.Findings ask(Context context, CommandLine line) throws AdminException {
    Integer pairs = Ints.tryParse(line.getOptionValue("pairs", "2000"));
    if (pairs == null || pairs < 0 || pairs > 1_000_000) {
      throw AdminException.usage("--pairs is no such number", "Give 0 to 1000000.");
    }
    Rehearsal rehearsal = new Rehearsal(cib(context, line), System.currentTimeMillis() / 1000);
    Terminal terminal = context.terminal();
    Set<Integer> shown = new HashSet<>(List.of(0));
    Rehearsal.Findings found =
        rehearsal.run(
            pairs,
            percent -> {
              if (terminal.interactive() && shown.add(percent / 10)) {
                terminal.err().print(percent + (percent == 100 ? " %\n" : " % "));
              }
            });
    if (PictureFileOption.isAsked(line) && rehearsal.worst().isPresent()) {
      PictureFileOption.write(line, rehearsal.worst().get().chart().svg());
    }
    return found;
  }

  @Override
  public void print(Context context, CommandLine line, Rehearsal.Findings found) {
    if (line.hasOption("json")) {
      context.terminal().document(RecordJson.of(found) + "\n");
    } else {
      print(found, context.terminal());
    }
  }

  @Override
  public ExitCode exitCode(Rehearsal.Findings found) {
    return found.hasSinglePoint() ? ExitCode.ERROR : ExitCode.OK;
  }

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }

  private static Element cib(Context context, CommandLine line) throws AdminException {
    Element cib =
        line.getArgList().isEmpty()
            ? CibSource.named(context, line)
            : SavedCib.read(context.oneArgument(line, "CIB"));
    if (line.getArgList().isEmpty()
        && !line.hasOption("cib")
        && context.cib().ask(new CibQuestion.Extent(), cib) == AclVisibility.Extent.PART) {
      throw AclVisibility.refusal("a rehearsal");
    }
    Optional<String> refusal = SavedCib.refusal(cib);
    if (refusal.isPresent()) {
      throw new AdminException(Kind.CONFIGURATION, refusal.get(), "See systole verify.");
    }
    try {
      return Cib.of(cib).root();
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, String.valueOf(e.getMessage()), "See systole verify.");
    }
  }

  private static void print(Rehearsal.Findings found, Terminal terminal) {
    terminal.line(
        lenientFormat(
            "Played %s of %s courses of one or two failures.", found.played(), found.possible()));
    found.warnings().forEach(warning -> terminal.line("Warning: " + warning));
    section(
        terminal,
        "Single points of failure",
        found.groups().stream().filter(Group::single).flatMap(one -> one.lines().stream()));
    section(
        terminal,
        "Pairs of failures that stop a service",
        found.groups().stream().filter(one -> !one.single()).flatMap(one -> one.lines().stream()));
    section(
        terminal,
        "Longest outages that end by themselves",
        found.outages().stream()
            .map(one ->
                one.service()
                    + ": "
                    + seconds(one.millis())
                    + " if "
                    + String.join(", then ", one.failures())));
  }

  private static void section(Terminal terminal, String title, Stream<String> lines) {
    List<String> all = lines.toList();
    terminal.line("");
    terminal.line(terminal.bold(title + (all.isEmpty() ? ": none" : ":")));
    all.forEach(text -> terminal.line("  " + text));
  }
}
