package io.systole.tools.pacemaker.cib;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ShadowCopy;
import io.systole.admin.documents.DocumentDiff;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.schema.GrammarName;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CibErrorMessages;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/**
 * {@code crm_shadow}: manages copies of the CIB for trying out changes. Unlike Pacemaker's command,
 * this one never starts a shell. It prints how to set the variable {@code CIB_shadow}.
 */
public final class ShadowTool implements PacemakerCommand {

  private static final String CREATED = "A new shadow instance was created. To begin using it";
  private static final String FILE = "shadow file";

  @Override
  public String name() {
    return "crm_shadow";
  }

  @Override
  public String summary() {
    return "Try changes of the configuration on a copy, which commands work on while CIB_shadow"
        + " names it.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("w", "which", "Print the name of the active copy.")
        .flag("p", "display", "Print the active copy.")
        .flag("E", "edit", "Open the active copy with $EDITOR.")
        .flag("d", "diff", "Print what the active copy changes (exit status 1).")
        .flag("F", "file", "Print where the active copy is.")
        .value("c", "create", "NAME", "Copy the cluster's CIB.")
        .value("e", "create-empty", "NAME", "Make a copy with nothing in it.")
        .value("C", "commit", "NAME", "Make the copy's configuration the cluster's.")
        .value("D", "delete", "NAME", "Remove a copy.")
        .value("r", "reset", "NAME", "Copy the cluster's CIB again.")
        .value("s", "switch", "NAME", "Tell how to work on another copy.")
        .flag("f", "force", "Do it although it is dangerous.")
        .flag("b", "batch", "Start no shell. Always so here.")
        .flag("a", "all", "With --commit: the whole CIB, and not the configuration alone.")
        .value("v", "validate-with", "SCHEMA", "With --create-empty: the schema.")
        .flag("V", "verbose", "Print the reason of a failure, as on a terminal.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String what =
        PacemakerOptions.theOne(
            line,
            "which",
            "display",
            "edit",
            "diff",
            "file",
            "create",
            "create-empty",
            "commit",
            "delete",
            "reset",
            "switch");
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    if (line.getOptionValue(what) != null) {
      change(context, line, what, answer);
      return answer.end(ExitCode.OK);
    }
    ShadowCopy copy = active(context);
    Element shadow = Element.of("shadow", "instance", copy.name());
    switch (what) {
      case "which" -> answer.add(copy.name(), shadow);
      case "file" ->
          answer.add(copy.file().toString(), shadow.with("file", copy.file().toString()));
      case "display" -> {
        if (answer.isXml()) {
          answer.add(shadow.plus(quoted("content", read(copy))));
        } else {
          answer.addDocument("content", read(copy));
        }
      }
      case "edit" -> {
        return answer.end(edit(copy));
      }
      default -> {
        return answer.end(diff(context, shadow, answer));
      }
    }
    return answer.end(ExitCode.OK);
  }

  private static Element quoted(String name, Element document) {
    return Element.builder(name).text(Xml.writeBare(document)).build();
  }

  private static ShadowCopy active(Context context) throws AdminException {
    return context
        .shadow()
        .orElseThrow(() ->
            ToolException.terse(
                ExitCode.NO_SUCH, "No active shadow configuration defined", "Set CIB_shadow."));
  }

  private static ExitCode edit(ShadowCopy copy) throws AdminException {
    String editor = System.getenv("EDITOR");
    if (editor == null || editor.isEmpty()) {
      throw new AdminException(Kind.NOT_ALLOWED, "EDITOR is not set", "Set it to an editor.");
    }
    Element _ = read(copy);
    try {
      int status =
          new ProcessBuilder("/bin/sh", "-c", editor + " \"$1\"", "sh", copy.file().toString())
              .inheritIO()
              .start()
              .waitFor();
      return status == 0 ? ExitCode.OK : ExitCode.ERROR;
    } catch (IOException e) {
      throw new AdminException(Kind.ERROR, "the editor can't be started: " + e, "");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.ERROR;
    }
  }

  private static Element original(Context context) throws AdminException {
    try {
      return context.originalCib().query("");
    } catch (AdminException e) {
      throw CibErrorMessages.of("Could not connect to CIB: ", e);
    }
  }

  private static ExitCode diff(Context context, Element shadow, TextOrXmlOutput answer)
      throws AdminException {
    Element after = read(active(context));
    try {
      Element patchset = DocumentDiff.between(original(context), Cib.of(after).root(), true);
      if (patchset.children("change").isEmpty()) {
        answer.add(shadow);
        return ExitCode.OK;
      }
      answer.add(shadow.plus(quoted("xml-patchset", patchset)));
      PatchText.lines(patchset).forEach(answer::note);
      return ExitCode.ERROR;
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "Mend the copy first.");
    }
  }

  private static void change(Context context, CommandLine line, String what, TextOrXmlOutput answer)
      throws AdminException {
    ShadowCopy copy = ShadowCopy.named(context::environment, line.getOptionValue(what));
    Optional<ShadowCopy> active = context.shadow();
    if (!line.hasOption("force")) {
      refuseDanger(what, copy, active);
    }
    switch (what) {
      case "create", "reset" -> {
        copy.write(original(context));
        printUse(answer, CREATED, copy);
      }
      case "create-empty" -> {
        String schema = line.getOptionValue("validate-with", GrammarName.newest().text());
        if (GrammarName.of(schema).isEmpty()) {
          throw AdminException.usage(
              "there is no schema '" + schema + "'",
              "There are: " + String.join(", ", GrammarName.texts()) + ".");
        }
        copy.write(Cib.empty(schema).root());
        answer.note("Created new " + schema + " configuration");
        printUse(answer, CREATED, copy);
      }
      case "switch" -> {
        Element _ = read(copy);
        printUse(answer, "To switch to the named shadow instance", copy);
      }
      case "commit" -> commit(context, line, copy);
      default -> {
        copy.delete();
        if (active.equals(Optional.of(copy))) {
          answer.addDocument(
              "instruction",
              "Remember to unset the CIB_shadow variable by entering the following into your"
                  + " shell:\n\tunset CIB_shadow\n");
        }
      }
    }
  }

  private static void refuseDanger(String what, ShadowCopy copy, Optional<ShadowCopy> active)
      throws AdminException {
    if (what.startsWith("create") && copy.exists()) {
      throw new AdminException(
          Kind.CANNOT_CREATE,
          "A shadow instance '"
              + copy.name()
              + "' already exists.\n"
              + CibErrorMessages.forceIsNeeded(FILE),
          "");
    }
    String danger =
        switch (what) {
          case "commit" -> "overwrites the active cluster configuration";
          case "reset" -> "overwrites the active shadow configuration";
          case "delete" -> "removes the specified shadow file";
          default -> "";
        };
    if (danger.isEmpty()) {
      return;
    }
    String other =
        active
            .filter(known -> !known.equals(copy))
            .map(known ->
                lenientFormat(
                    "Additionally, the supplied shadow instance (%s) is not the same as the"
                        + " active one (%s).\n",
                    copy.name(), known.name()))
            .orElse("");
    throw AdminException.usage(
        lenientFormat(
            "The %s command %s.\n%s%s",
            what,
            danger,
            other,
            CibErrorMessages.forceIsNeeded(what.equals("commit") ? "cluster" : FILE)),
        "");
  }

  private static void printUse(TextOrXmlOutput answer, String purpose, ShadowCopy copy) {
    answer.addDocument(
        "instruction",
        purpose
            + ", enter the following into your shell:\n\texport CIB_shadow="
            + copy.name()
            + "\n");
  }

  /**
   * Writes the shadow copy to the cluster, which can overwrite somebody else's change. The cluster
   * assigns a new CIB version, so that other clients can notice the overwrite.
   */
  private static void commit(Context context, CommandLine line, ShadowCopy copy)
      throws AdminException {
    Element cib = read(copy);
    boolean all = line.hasOption("all");
    Element put =
        all
            ? cib
            : cib.child("configuration")
                .orElseThrow(() ->
                    new AdminException(
                        Kind.DATA, copy.file() + " has no <configuration>", "Mend it first."));
    Element replace = Element.of("replace", "section", all ? "" : "configuration").plus(put);
    Element _ = original(context);
    context.originalCib().edit(replace);
  }

  /** Reads the shadow copy. If it is missing, the error has the exact text that scripts match. */
  private static Element read(ShadowCopy copy) throws AdminException {
    try {
      return copy.read();
    } catch (AdminException e) {
      throw copy.exists() ? e : ToolException.terse(ExitCode.of(e), e.getMessage(), e.remedy());
    }
  }
}
