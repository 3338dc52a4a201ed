package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import org.apache.commons.cli.CommandLine;

/** {@code systole cib query}: the CIB or a section of it. */
public final class CibQueryCommand implements ReadingCommand<CibQueryCommand.Section> {

  public record Section(Element xml) {}

  @Override
  public Usage usage() {
    return new Usage("cib query", "", "Print the CIB, or a section of it")
        .description("The answer comes from the CIB manager of this node.")
        .example("", "prints the whole CIB")
        .example("--section resources", "prints the resources")
        .option(CibCommands.SECTION);
  }

  @Override
  public Class<Section> result() {
    return Section.class;
  }

  @Override
  public Section ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return new Section(context.cib().query(line.getOptionValue("section", "")));
  }

  @Override
  public void print(Context context, CommandLine line, Section result) {
    context.terminal().document(Xml.writeIndented(result.xml()));
  }
}
