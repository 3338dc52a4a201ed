package io.systole.tools.options;

import io.systole.admin.AdminException;
import io.systole.admin.options.OptionList;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;

/** {@code systole options}: lists the options of a CIB, with defaults and meanings. */
public final class OptionsCommand implements ReadingCommand<OptionList> {

  @Override
  public Usage usage() {
    return new Usage(
            "options",
            "[KIND|NAME...]",
            "Show what a configuration may set, with defaults and meanings")
        .description(
            "KIND is cluster, resource, operation or fencing. NAME is the name of an option, be it"
                + " the present or an older one. Without either all options are shown. The daemons"
                + " take their defaults from the same table. On a node, it also shows the present"
                + " value of a cluster option, and of the defaults of resources and operations.")
        .example("cluster", "shows all cluster options")
        .example("stonith-enabled", "shows one, by its older name")
        .example("--output-as=xml", "shows all, for a program to read")
        .option(OutputFormat.option());
  }

  @Override
  public Class<OptionList> result() {
    return OptionList.class;
  }

  @Override
  public OptionList ask(Context context, CommandLine line) throws AdminException {
    OptionList table = OptionList.of(line.getArgList());
    if (!context.isNode() && context.redirection().isEmpty()) {
      return table;
    }
    try {
      return OptionList.of(line.getArgList(), context.cib());
    } catch (AdminException e) {
      // The CIB is unreadable, for example in a stopped cluster. List the options without values.
      context.caller().notices().accept("note: the present values are unknown: " + e.getMessage());
      return table;
    }
  }

  @Override
  public void print(Context context, CommandLine line, OptionList list) {
    if (OutputFormat.isXml(line)) {
      Element all =
          Element.of("options")
              .withChildren(list.options().stream().map(OptionsCommand::xml).toList());
      OutputFormat.print(context.terminal(), "options", all, ExitCode.OK);
    } else {
      list.options().forEach(option -> text(option, context.terminal()));
    }
  }

  private static void text(OptionList.Entry option, Terminal terminal) {
    terminal.line(terminal.bold(option.name()) + " (" + option.scope().noun() + ")");
    terminal.line("    " + option.meaning());
    option
        .present()
        .ifPresent(now ->
            terminal.line(
                "    Value: "
                    + now.value()
                        .map(value -> value + " (" + now.origin() + ")")
                        .orElse("not set")));
    terminal.line("    Default: " + option.defaultInWords());
    terminal.line("    Allowed: " + option.allowedInWords());
    if (!option.olderNames().isEmpty()) {
      terminal.line("    Older names: " + String.join(", ", option.olderNames()));
    }
    terminal.line("    Since: " + option.since());
    if (option.deprecated()) {
      terminal.line("    Pacemaker advises against it.");
    }
    if (!option.hasEffect()) {
      terminal.line("    It is accepted here and has no effect.");
    }
  }

  private static Element xml(OptionList.Entry option) {
    Element.Builder xml =
        Element.builder("option")
            .attributes("kind", option.scope().word(), "name", option.name(), "type", option.type())
            .attribute("default", option.defaultValue());
    if (option.defaultValue().isEmpty()) {
      xml.attribute("default-in-words", option.defaultInWords());
    }
    xml.attribute("unit", option.unit());
    option.minimum().ifPresent(least -> xml.attribute("least", least));
    xml.attribute("since", option.since())
        .attribute("advised-against", Boolean.toString(option.deprecated()))
        .attribute("obeyed", Boolean.toString(option.hasEffect()));
    option.olderNames().forEach(older -> xml.child(Element.of("older-name", "name", older)));
    option.choices().forEach(choice -> xml.child(Element.of("choice", "value", choice)));
    return xml.child(Element.builder("meaning").text(option.meaning()).build()).build();
  }
}
