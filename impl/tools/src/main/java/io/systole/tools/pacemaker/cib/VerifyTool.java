package io.systole.tools.pacemaker.cib;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.documents.XmlInputDocuments;
import io.systole.admin.verify.Verdict;
import io.systole.cib.Finding;
import io.systole.cib.check.UnpromotableClone;
import io.systole.posix.PrivateFiles;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.PacemakerXmlResultWriter;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_verify}: checks whether a configuration is valid. */
public final class VerifyTool implements PacemakerCommand {

  private static final String INVALID = "Configuration invalid";

  @Override
  public String name() {
    return "crm_verify";
  }

  @Override
  public String summary() {
    return "Check a configuration (exit status 78 if it has errors).";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("L", "live-check", "Check the cluster's configuration.")
        .value("x", "xml-file", "FILE", "Check the configuration in a file.")
        .value("X", "xml-text", "XML", "Check this configuration.")
        .flag("p", "xml-pipe", "Check the configuration on standard input.")
        .value("S", "save-xml", "FILE", "Save what was checked to a file.")
        .flag("V", "verbose", "Show what is wrong, and where, and warnings as well.")
        .flag("q", "quiet", "Say nothing; the exit status tells.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    Element cib =
        switch (PacemakerOptions.theOne(line, "live-check", "xml-file", "xml-text", "xml-pipe")) {
          case "xml-file" -> XmlInputDocuments.read(line.getOptionValue("xml-file"));
          case "xml-text" -> XmlInputDocuments.parse(line.getOptionValue("xml-text"));
          case "xml-pipe" -> XmlInputDocuments.read("-");
          default -> context.cib().query("");
        };
    if (line.hasOption("save-xml")) {
      save(Path.of(line.getOptionValue("save-xml")), cib);
    }
    Verdict verdict = Verdict.of("", cib, false);
    ExitCode code = verdict.hasErrors() ? ExitCode.CONFIGURATION : ExitCode.OK;
    if (OutputFormat.of(line) == OutputFormat.TEXT) {
      if (!line.hasOption("quiet")) {
        report(context, line, verdict, lines(cib, verdict));
      }
    } else if (verdict.hasErrors()) {
      List<String> errors = lines(cib, verdict);
      errors.add(INVALID);
      PacemakerXmlResultWriter.printFailure(
          context, ImmutableList.of(), code, errors.toArray(String[]::new));
    } else {
      PacemakerXmlResultWriter.print(context, ImmutableList.of(), code);
    }
    return code;
  }

  /** The findings as text. Some use Pacemaker's wording, so that other tools recognize them. */
  private static List<String> lines(Element cib, Verdict verdict) {
    Map<Finding, UnpromotableClone> clones = new LinkedHashMap<>();
    UnpromotableClone.all(cib).forEach(clone -> clones.put(clone.finding(), clone));
    List<String> lines = new ArrayList<>();
    for (Finding finding : verdict.findings()) {
      UnpromotableClone clone = clones.get(finding);
      if (clone == null) {
        lines.add(finding.toString());
        continue;
      }
      lines.add(
          lenientFormat(
              "error: Resource %s:0 is of type %s and therefore cannot be used as a promotable"
                  + " clone resource",
              clone.primitive().id(), clone.primitive().attribute("class", "")));
      lines.add(
          lenientFormat(
              "error: Ignoring <clone> resource '%s' because configuration is invalid",
              clone.collective().id()));
    }
    if (verdict.hasErrors()) {
      lines.add("error: CIB did not pass schema validation");
    }
    return lines;
  }

  private static void report(
      Context context, CommandLine line, Verdict verdict, List<String> lines) {
    boolean verbose = line.hasOption("verbose");
    if (verbose) {
      lines.forEach(context.terminal().err()::println);
    }
    if (verdict.hasErrors()) {
      String more = verbose ? "" : " (-V may provide more detail)";
      context.terminal().err().println(INVALID + more);
    }
  }

  private static void save(Path file, Element cib) throws AdminException {
    try {
      PrivateFiles.write(file, Xml.writeBare(cib));
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "cannot write " + file + ": " + e, "Name another file.");
    }
  }
}
