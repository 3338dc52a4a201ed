package io.systole.tools.pacemaker;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.EditResult;
import io.systole.cib.PatchCodec;
import io.systole.cib.Patchset;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.OutputFormat;
import io.systole.tools.ToolException;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_diff}: makes a patchset of two CIBs, or applies one to a CIB. Changes no cluster. */
final class DiffTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_diff";
  }

  @Override
  public String summary() {
    return "Tell what differs between two CIBs as a patchset (exit status 1 if anything does), or"
        + " apply a patchset to a CIB.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .value("o", "original", "FILE", "The CIB before; - is standard input.")
        .value("O", "original-string", "XML", "The CIB before, itself.")
        .value("n", "new", "FILE", "The CIB after: print the patchset that makes it.")
        .value("N", "new-string", "XML", "The CIB after, itself.")
        .value("p", "patch", "FILE", "A patchset: print the CIB that it makes of the original.")
        .flag("s", "stdin", "Accepted, and without effect: - as a file is standard input.")
        .flag("V", "verbose", "Show why a patchset can't be applied.")
        .flag("c", "cib", "Take the documents for CIBs, with their versions. Always so here.")
        .flag("u", "no-version", "Leave the versions out of the patchset.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws ToolException {
    if (line.hasOption("no-version") && line.hasOption("cib")) {
      throw ToolException.usage("-u/--no-version incompatible with -c/--cib", "");
    }
    if (line.hasOption("no-version") && line.hasOption("patch") && !OutputFormat.isXml(line)) {
      context.terminal().err().println("Warning: -u/--no-version ignored with -p/--patch");
    }
    Answer answer = new Answer(context, line);
    Cib before =
        cib(
            PacemakerOptions.theOne(line, "original", "original-string").equals("original")
                ? Documents.read(line.getOptionValue("original"))
                : Documents.parse(line.getOptionValue("original-string")));
    return switch (PacemakerOptions.theOne(line, "new", "new-string", "patch")) {
      case "patch" -> apply(answer, line, before, Documents.read(line.getOptionValue("patch")));
      case "new" -> compare(answer, line, before, Documents.read(line.getOptionValue("new")));
      default -> compare(answer, line, before, Documents.parse(line.getOptionValue("new-string")));
    };
  }

  private static ExitCode compare(Answer answer, CommandLine line, Cib before, Element after)
      throws ToolException {
    Patchset patchset = Patchset.between(before, cib(after));

    Element diff = PatchCodec.write(patchset);
    if (line.hasOption("no-version")) {
      diff = PatchCodec.withoutVersions(diff);
    }
    if (diff.children("change").isEmpty()) {
      return answer.end(ExitCode.OK);
    }
    answer.addDocument("patchset", diff);
    // Pacemaker's scripts tell by the status whether two CIBs differ.
    return answer.end(ExitCode.ERROR);
  }

  private static ExitCode apply(Answer answer, CommandLine line, Cib before, Element diff)
      throws ToolException {
    try {
      return switch (PatchCodec.read(PatchCodec.fittedTo(diff, before.root())).applyTo(before)) {
        case EditResult.Applied applied -> {
          answer.addDocument("updated", applied.cib().root());
          yield answer.end(ExitCode.OK);
        }
        case EditResult.Refused refused ->
            throw new ToolException(
                ExitCode.ERROR,
                "Could not apply patch: Application of update diff failed",
                line.hasOption("verbose") ? refused.reason() + ": " + refused.remedy() : "");
      };
    } catch (CibException e) {
      throw new ToolException(
          ExitCode.DATA, e.getMessage(), "Make the patchset with crm_diff --original --new.");
    }
  }

  private static Cib cib(Element document) throws ToolException {
    try {
      return Cib.of(document);
    } catch (CibException e) {
      throw new ToolException(ExitCode.DATA, e.getMessage(), "Name a CIB, as cibadmin -Q prints.");
    }
  }
}
