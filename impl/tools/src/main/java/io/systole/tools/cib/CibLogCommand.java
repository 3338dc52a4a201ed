package io.systole.tools.cib;

import com.google.common.base.Strings;
import io.systole.admin.AdminException;
import io.systole.admin.status.ConfigurationLog;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;

/** {@code systole cib log}: the authors and times of the last changes. */
public final class CibLogCommand implements ReadingCommand<ConfigurationLog> {

  @Override
  public Usage usage() {
    return new Usage("cib log", "", "Show who changed the configuration, and when")
        .description(
            "The last 50 changes of administrators, and the last 50 of agents and other programs,"
                + " the newest first. One that came from another node, as when this one joined, has"
                + " no user and node.")
        .example("", "lists them")
        .example("--output-as=xml", "lists them for a program")
        .option(OutputFormat.option());
  }

  @Override
  public Class<ConfigurationLog> result() {
    return ConfigurationLog.class;
  }

  @Override
  public ConfigurationLog ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return ConfigurationLog.of(context);
  }

  @Override
  public void print(Context context, CommandLine line, ConfigurationLog result) {
    if (OutputFormat.isXml(line)) {
      Element history =
          Element.of("cib-history")
              .withChildren(result.entries().stream().map(CibLogCommand::xml).toList());
      OutputFormat.print(context.terminal(), "cib log", history, ExitCode.OK);
    } else {
      result.entries().forEach(entry -> context.terminal().line(text(entry)));
    }
  }

  private static Element xml(ConfigurationLog.Entry entry) {
    return Element.builder("entry")
        .attribute("number", entry.number())
        .attribute("version", entry.version())
        .attribute("user", entry.user().orElse(""))
        .attribute("node", entry.node().orElse(""))
        .attribute("time", entry.time().toString())
        .attribute("changes", entry.changes())
        .attribute("author", entry.author())
        .attribute("summary", entry.summary())
        .build();
  }

  private static String text(ConfigurationLog.Entry entry) {
    return Strings.lenientFormat(
        "%s  version %s  %s  %s  (%s changes)%s%s",
        entry.number(),
        entry.version(),
        entry.time(),
        entry
            .node()
            .map(node -> entry.user().orElse("") + " on " + node)
            .orElse("from another node"),
        entry.changes(),
        entry.author().map(author -> "  by " + author).orElse(""),
        entry.summary().map(summary -> "  " + summary).orElse(""));
  }
}
