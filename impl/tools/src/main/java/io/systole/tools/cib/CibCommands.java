package io.systole.tools.cib;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.Changes;
import io.systole.cib.CibVersion;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.ClusterChangeCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole cib ...}: changes the configuration as XML. */
public final class CibCommands {

  static final Option SECTION =
      CommandOptions.value(
          'o',
          "section",
          "SECTION",
          "The part of the CIB: configuration, crm_config, nodes, resources, constraints,"
              + " status, ... (without it, the whole).");

  private static final Option IF_VERSION =
      CommandOptions.value(
          "if-version",
          "VERSION",
          "Change only if the CIB's version still is this, such as 0.12.3.");

  private CibCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.<Command>builder()
        .addAll(edits())
        .add(new CibRevertCommand(), new ShowSetAsideCibCommand(), new DismissSetAsideCibCommand())
        .build();
  }

  private static ImmutableList<Command> edits() {
    return ImmutableList.of(
        new Edit("replace", "Put a document in place of what is there"),
        new Edit("modify", "Merge a document into what is there, by element and id"),
        new Edit("create", "Add a document's element to its section"),
        new Edit("delete", "Remove the elements that look like the document's element"),
        new CibUpgradeCommand());
  }

  private record Edit(String name, String summary) implements ClusterChangeCommand<CibVersion> {
    @Override
    public Usage usage() {
      return new Usage("cib " + name, "FILE", summary)
          .description(
              "The document is read from FILE, or from standard input where FILE is -. The command"
                  + " ends when a quorum of the nodes has the change on stable storage. A document"
                  + " that is not well-formed, or that refers to ids that are not there, is refused"
                  + " whole.")
          .example("--section resources web.xml", name + "s what web.xml says among the resources")
          .exampleLine(
              "echo '<rsc_defaults/>' | systole cib " + name + " --dry-run -",
              "says what would come of it")
          .option(SECTION)
          .option(IF_VERSION);
    }

    @Override
    public Action<CibVersion> action(Context context, CommandLine line) throws AdminException {
      Element document = read(context.oneArgument(line, "FILE"));
      String section = line.getOptionValue("section", sectionOf(document));
      Element.Builder edit = Element.builder(name).attribute("section", section).child(document);
      if (name.equals("modify")) {
        edit.attribute("create", "true");
      }
      Element.Builder change = Element.builder("change").child(edit.build());
      if (line.hasOption("if-version")) {
        change.attribute("if-version", line.getOptionValue("if-version"));
      }
      return target -> ActionWorkingCopy.versionOf(target.access().change(change.build()));
    }

    @Override
    public void print(Context context, CommandLine line, CibVersion version) {
      context.terminal().line("version " + version);
    }

    @Override
    public void printPreview(Context context, CommandLine line, Changes.Done<CibVersion> done) {
      context.terminal().line("would be version " + done.result());
      ChangeOutput.preview(context, done);
    }
  }

  /**
   * Returns the section that a document's root element names. A whole CIB gives the empty string.
   */
  public static String sectionOf(Element document) {
    return switch (document.name()) {
      case "cib" -> "";
      case "configuration",
          "crm_config",
          "nodes",
          "resources",
          "constraints",
          "rsc_defaults",
          "op_defaults",
          "fencing-topology",
          "acls",
          "tags",
          "alerts",
          "status" ->
          document.name();
      case "primitive", "group", "clone", "bundle", "template" -> "resources";
      case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" -> "constraints";
      case "node" -> "nodes";
      case "cluster_property_set" -> "crm_config";
      default -> "";
    };
  }

  static Element read(String file) throws AdminException {
    try {
      return Xml.parse(InputFiles.bytes(file), XmlLimits.FILE);
    } catch (XmlException e) {
      throw malformed(file, e);
    }
  }

  static AdminException malformed(String file, XmlException e) {
    return new AdminException(
        Kind.DATA,
        (file.equals("-") ? "standard input" : file) + ": " + e.getMessage(),
        "Nothing was changed.");
  }
}
