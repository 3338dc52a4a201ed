package io.systole.tools.report;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.snapshots.SnapshotFetcher;
import io.systole.admin.timeline.TimelineScope;
import io.systole.setup.report.ClusterReport;
import io.systole.setup.report.ReportFiles;
import io.systole.setup.report.ReportSources;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole report} and {@code crm_report}: collect all nodes' logs in one archive. */
public final class ReportCommand implements Command, PacemakerCommand {
  @Override
  public String name() {
    return "crm_report";
  }

  @Override
  public String summary() {
    return "Collect logs and state of all nodes in one archive";
  }

  /** Includes Pacemaker's options, such as {@code --sos-mode}, which sosreport passes. */
  @Override
  public Options options() {
    Options pacemakers =
        new PacemakerOptions()
            .flagAlias("", "sos-mode")
            .flagAlias("C", "corosync")
            .flagAlias("M", "no-log-search")
            .valueAlias("D", "max-depth", "N")
            .valueAlias("c", "cluster", "TYPE")
            .valueAlias("L", "log-pattern", "PATTERN")
            .valueAlias("", "cts-log", "FILE")
            .value("T", "cts", "TEST", "Refused: it is for Pacemaker's own test suite.")
            .flagAlias("v", "show-version", "--version")
            .flagAlias("", "features", "--version")
            .get();
    return ownOptions().addOptions(pacemakers);
  }

  private static Options ownOptions() {
    return ReportOptions.all("1h")
        .addOptions(
            new PacemakerOptions()
                .value(
                    "l", "logfile", "FILE", "Also collect the end of this file; may be repeated.")
                .value("u", "user", "USER", "Log in to the other nodes as this user.")
                .value("e", "rsh", "COMMAND", "Reach the other nodes by this command, not by ssh.")
                .get())
        .addOption(
            CommandOptions.flag('d', "as-directory", "Write a folder NAME instead of an archive."))
        .addOption(
            CommandOptions.value(
                "dest", "NAME", "The archive, without .tar.bz2; the same as the argument."))
        .addOption(
            CommandOptions.flag("part", "Print each node's part as XML. Nodes ask each other so."))
        .addOption(
            CommandOptions.value(
                "plans-part", "XML", "Answer a question about this node's kept plans, likewise."));
  }

  @Override
  public Usage usage() {
    return new Usage("report", "[NAME]", summary())
        .description(
            "Writes NAME.tar.bz2 with a timeline, the inputs of the plans, and each node's logs,"
                + " CIB, fencing history and configuration files. Keys are left out. Secrets are"
                + " hidden if cibsecret keeps them or their names show what they are."
                + " Other nodes are asked by ssh.")
        .example("--from '2026-12-24 14:00' outage", "writes outage.tar.bz2")
        .options(ownOptions());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    if (line.hasOption("cts")) {
      throw AdminException.usage(
          "--cts is for Pacemaker's own test suite", "Give the times with --from and --to.");
    }
    context.requireOwnCluster();
    if (line.hasOption("plans-part")) {
      Element question = question(line.getOptionValue("plans-part"));
      context.terminal().document(Xml.writeIndented(SnapshotFetcher.answer(context, question)));
      return ExitCode.OK;
    }
    ReportSources sources =
        new ReportSources(
            CommandOptions.values(line, "logfile"),
            Optional.ofNullable(line.getOptionValue("user")),
            Splitter.on(' ').omitEmptyStrings().splitToList(line.getOptionValue("rsh", "")));
    String name =
        line.getArgList().isEmpty()
            ? line.getOptionValue("dest", "systole-report-" + Instant.now().getEpochSecond())
            : context.oneArgument(line, "NAME");
    TimelineScope selection = ReportOptions.read(context, line, "1h");
    if (line.hasOption("part")) {
      ClusterReport.parts(context, selection, sources)
          .values()
          .forEach(part -> context.terminal().document(Xml.writeIndented(part)));
      return ExitCode.OK;
    }
    ClusterReport report = ClusterReport.collect(context, selection, sources);
    boolean folder = line.hasOption("as-directory");
    Path file =
        Path.of(folder || name.endsWith(ReportFiles.SUFFIX) ? name : name + ReportFiles.SUFFIX);
    try {
      if (folder) {
        ReportFiles.writeFolder(report, file);
      } else {
        ReportFiles.writeArchive(report, file);
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE,
          "cannot write " + file + ": " + e,
          "Name a file that is not there yet.");
    }
    context.terminal().line("Collected results are available in " + file.toAbsolutePath());
    return ExitCode.OK;
  }

  private static Element question(String text) throws AdminException {
    try {
      return Xml.parse(text);
    } catch (XmlException e) {
      throw AdminException.usage(
          "--plans-part has no XML: " + e.getMessage(), "To read plans, use: systole why --at");
    }
  }
}
