package io.systole.tools.report;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.posix.PrivateFiles;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.LongOptions;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/** {@code systole report}, which is also {@code crm_report}. */
public final class ReportCommand implements Command, PacemakerCommand {
  private static final String SUFFIX = ".tar.bz2";
  private static final String NO_EFFECT = "Accepted, and without effect.";

  @Override
  public String name() {
    return "crm_report";
  }

  @Override
  public String summary() {
    return "Collect logs and state of all nodes in one archive";
  }

  /** sosreport passes {@code --sos-mode}, which keeps Pacemaker from searching for logs. */
  @Override
  public Options options() {
    return ownOptions()
        .addOption(LongOptions.flag("sos-mode", NO_EFFECT))
        .addOption(Option.builder("C").longOpt("corosync").desc(NO_EFFECT).get())
        .addOption(Option.builder("M").longOpt("no-log-search").desc(NO_EFFECT).get())
        .addOption(
            Option.builder("D").longOpt("max-depth").hasArg().argName("N").desc(NO_EFFECT).get());
  }

  private static Options ownOptions() {
    return ClusterReport.options()
        .addOption(
            Option.builder("d")
                .longOpt("as-directory")
                .desc("Write a folder NAME instead of an archive.")
                .get())
        .addOption(
            LongOptions.value(
                "dest", "NAME", "The archive, without .tar.bz2; the same as the argument."))
        .addOption(
            LongOptions.flag("part", "Print each node's part as XML. Nodes ask each other so."));
  }

  @Override
  public Command.Usage usage() {
    return new Command.Usage(
        "report",
        "[NAME]",
        summary(),
        "Writes NAME.tar.bz2 with a timeline and each node's logs, CIB, fencing"
            + " history and configuration files. Keys are left out. Secrets are"
            + " hidden if cibsecret keeps them or their names show what they are."
            + " Other nodes are asked by ssh.",
        ImmutableList.of(
            new Command.Example(
                "systole report --from '2026-12-24 14:00' outage", "writes outage.tar.bz2")),
        ownOptions());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.requireOwnCluster();
    String name =
        line.getArgList().isEmpty()
            ? line.getOptionValue("dest", "systole-report-" + Instant.now().getEpochSecond())
            : context.oneArgument(line, "NAME");
    ClusterReport report = ClusterReport.collect(context, line);
    if (line.hasOption("part")) {
      report.nodes().values().forEach(part -> context.terminal().document(Xml.writeIndented(part)));
      return ExitCode.OK;
    }
    boolean folder = line.hasOption("as-directory");
    Path file = Path.of(folder || name.endsWith(SUFFIX) ? name : name + SUFFIX);
    try {
      if (folder) {
        writeFolder(files(report), file);
      } else {
        writeArchive(files(report), file);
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

  /** The texts by their paths within the report. */
  private static Map<String, String> files(ClusterReport report) {
    Map<String, String> files = new LinkedHashMap<>();
    files.put("timeline.txt", report.timeline());
    for (Map.Entry<String, Element> node : report.nodes().entrySet()) {
      for (Element part : node.getValue().children()) {
        files.put(plain(node.getKey()) + "/" + plain(part.attribute("name", "")), part.text());
      }
    }
    return files;
  }

  private static void writeFolder(Map<String, String> files, Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(folder.toString());
    }
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      Path _ = PrivateFiles.folder(Objects.requireNonNull(path.getParent()));
      PrivateFiles.write(path, file.getValue());
    }
  }

  private static void writeArchive(Map<String, String> files, Path file) throws IOException {
    String top = plain(String.valueOf(file.getFileName()).replace(SUFFIX, "")) + "/";
    try (OutputStream out =
            PrivateFiles.stream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        TarArchiveOutputStream tar =
            new TarArchiveOutputStream(
                new BZip2CompressorOutputStream(new BufferedOutputStream(out)))) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (Map.Entry<String, String> part : files.entrySet()) {
        add(tar, top + part.getKey(), part.getValue());
      }
    }
  }

  /** No name from another node leads out of the archive's folder. */
  private static String plain(String name) {
    return name.replaceAll("^\\.|^$|[^\\w.-]", "_");
  }

  private static void add(TarArchiveOutputStream tar, String name, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(bytes.length);
    tar.putArchiveEntry(entry);
    tar.write(bytes);
    tar.closeArchiveEntry();
  }
}
