package io.systole.tools.verify;

import io.systole.admin.AdminException;
import io.systole.admin.verify.Verdict;
import io.systole.admin.verify.Verdicts;
import io.systole.cib.Finding;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole verify}: checks whether configuration files are valid. */
public final class VerifyCommand implements ReadingCommand<Verdicts> {

  private static final Option SCHEMA_ONLY =
      CommandOptions.flag(
          "schema-only", "Check the form alone, and not whether what it says can work.");

  @Override
  public Usage usage() {
    return new Usage("verify", "FILE...", "Check configurations in files")
        .description(
            "Each file is checked by the schema that its validate-with asks for, and then for what"
                + " no schema can say. FILE may be - for standard input. The status is 0 if no file"
                + " has an error; warnings do not change it.")
        .example("cib.xml", "checks one file")
        .example(
            "--schema-only --output-as=xml *.xml", "checks the form of many, for a program to read")
        .option(SCHEMA_ONLY)
        .option(OutputFormat.option());
  }

  @Override
  public Class<Verdicts> result() {
    return Verdicts.class;
  }

  @Override
  public Verdicts ask(Context context, CommandLine line) throws AdminException {
    List<String> files = line.getArgList();
    if (files.isEmpty()) {
      throw AdminException.usage("FILE is missing", "Name one or more files, or - for input.");
    }
    return Verdicts.of(files, line.hasOption("schema-only"));
  }

  @Override
  public ExitCode exitCode(Verdicts verdicts) {
    return verdicts.valid() ? ExitCode.OK : ExitCode.CONFIGURATION;
  }

  @Override
  public void print(Context context, CommandLine line, Verdicts verdicts) {
    if (OutputFormat.isXml(line)) {
      Element all =
          Element.of("verify")
              .withChildren(verdicts.files().stream().map(VerifyCommand::xml).toList());
      OutputFormat.print(context.terminal(), "verify", all, exitCode(verdicts));
    } else {
      verdicts.files().forEach(verdict -> text(verdict, context.terminal()));
    }
  }

  private static void text(Verdict verdict, Terminal terminal) {
    for (Finding finding : verdict.findings()) {
      String place =
          finding.line() == 0
              ? verdict.file()
              : verdict.file() + ":" + finding.line() + ":" + finding.column();
      String severity =
          finding.isError()
              ? terminal.bad(finding.severity().word())
              : terminal.bold(finding.severity().word());
      terminal.line(place + ": " + severity + ": " + finding.where() + ": " + finding.reason());
      if (!finding.remedy().isEmpty()) {
        terminal.line("    " + finding.remedy());
      }
    }
    String schema = verdict.schema().isEmpty() ? "" : " (" + verdict.schema() + ")";
    terminal.line(
        verdict.findings().isEmpty()
            ? verdict.file() + schema + ": OK"
            : verdict.file()
                + schema
                + ": "
                + count(verdict.errors(), "error")
                + ", "
                + count(verdict.warnings(), "warning"));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private static Element xml(Verdict verdict) {
    Element.Builder file =
        Element.builder("file")
            .attribute("name", verdict.file())
            .attribute("valid", Boolean.toString(!verdict.hasErrors()));
    if (!verdict.schema().isEmpty()) {
      file.attribute("schema", verdict.schema());
    }
    for (Finding finding : verdict.findings()) {
      Element.Builder element =
          Element.builder("finding").attribute("severity", finding.severity().word());
      if (finding.line() > 0) {
        element.attribute("line", finding.line()).attribute("column", finding.column());
      }
      element.attribute("where", finding.where()).attribute("reason", finding.reason());
      if (!finding.remedy().isEmpty()) {
        element.attribute("remedy", finding.remedy());
      }
      file.child(element.build());
    }
    return file.build();
  }
}
