package io.systole.tools.pacemaker.cib;

import io.systole.admin.AdminException;
import io.systole.admin.documents.DocumentDiff;
import io.systole.admin.documents.DocumentPatch;
import io.systole.admin.documents.XmlInputDocuments;
import io.systole.cib.edit.PatchCodec;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_diff}: compares two CIBs, or applies a patchset. It never changes a cluster. */
public final class DiffTool implements PacemakerCommand {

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
        .flag("c", "cib", "Ignore the order of attributes, and add a digest of the result.")
        .flag("u", "no-version", "Leave the versions out of the patchset.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    if (line.hasOption("no-version") && line.hasOption("cib")) {
      throw AdminException.usage("-u/--no-version incompatible with -c/--cib", "");
    }

    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    Element before = document(line, PacemakerOptions.theOne(line, "original", "original-string"));
    Element other = document(line, PacemakerOptions.theOne(line, "new", "new-string", "patch"));
    if (!line.hasOption("patch")) {
      return compare(answer, line, before, other);
    }
    if (line.hasOption("no-version")) {
      answer.warn("Warning: -u/--no-version ignored with -p/--patch");
    }
    try {
      answer.addDocument("updated", DocumentPatch.apply(before, other));
    } catch (AdminException e) {
      throw ToolException.inWords(e, "Could not apply patch: Application of update diff failed");
    }
    return answer.end(ExitCode.OK);
  }

  private static Element document(CommandLine line, String option) throws AdminException {
    String value = line.getOptionValue(option);
    return option.endsWith("-string")
        ? XmlInputDocuments.parseCommented(value)
        : XmlInputDocuments.readCommented(value);
  }

  private static ExitCode compare(
      TextOrXmlOutput answer, CommandLine line, Element before, Element after)
      throws AdminException {
    Element diff = DocumentDiff.between(before, after, !line.hasOption("cib"));
    if (line.hasOption("no-version")) {
      diff = PatchCodec.withoutVersions(diff);
    }
    if (diff.children("change").isEmpty()) {
      return answer.end(ExitCode.OK);
    }
    answer.addDocument(
        "patchset",
        line.hasOption("cib") ? diff.with("digest", XmlInputDocuments.digest(after)) : diff);
    // As in Pacemaker, the exit status shows scripts that the two CIBs differ.
    return answer.end(ExitCode.ERROR);
  }
}
