package io.systole.tools.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.catalog.ConstraintAndOptionActions;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.AddElement;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.SetNodeAttributes;
import io.systole.tools.command.Arguments;
import io.systole.tools.command.CatalogEditCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.SimpleEditCommand;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;

/** The commands that set options, defaults and node attributes. */
public final class SettingCommands {

  private SettingCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new CatalogEditCommand(
            ConstraintAndOptionActions.SET_OPTIONS,
            usage ->
                usage
                    .description(
                        "Names and values are checked against the table of 'systole options'.")
                    .example("no-quorum-policy=freeze", "sets a cluster option")
                    .example(
                        "--resource-defaults resource-stickiness=100",
                        "keeps resources where they run")),
        new CatalogEditCommand(
            ConstraintAndOptionActions.UNSET_OPTIONS,
            usage -> usage.example("no-quorum-policy", "goes back to the default")),
        new SimpleEditCommand(
            new Usage("node attribute", "NODE [NAME=VALUE...]", "Set lasting attributes of a node")
                .description(
                    "Rules of constraints test them. An empty value, as in NAME=, removes the"
                        + " attribute.")
                .example("node1 site=east", "sets an attribute")
                .value(
                    "utilization", "NAME=AMOUNT", "Set a capacity of the node; may be repeated."),
            SettingCommands::attributes),
        new SimpleEditCommand(
            new Usage("cib put", "SECTION XML", "Add or replace one element that no command makes")
                .description(
                    "Files of commands use it for bundles, templates, tags, access lists and rules"
                        + " on time.")
                .example("tags '<tag id=\"shop\"><obj_ref id=\"web\"/></tag>'", "adds a tag"),
            arguments -> new AddElement(arguments.word(0), parse(arguments.last(1)))));
  }

  private static ConfigurationEdit attributes(Arguments arguments) throws AdminException {
    if (arguments.rest(1).isEmpty() && !arguments.has("utilization")) {
      throw arguments.wrong("there is nothing to change");
    }
    return new SetNodeAttributes(
        arguments.word(0),
        NameValueArguments.parse(arguments.rest(1)),
        arguments.pairs("utilization"));
  }

  private static Element parse(String xml) throws AdminException {
    try {
      return Xml.parse(xml);
    } catch (XmlException e) {
      throw new AdminException(
          Kind.DATA, "the XML is not well-formed: " + e.getMessage(), "Nothing was changed.");
    }
  }
}
