package io.systole.tools.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.file.Export;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole export}: prints the configuration as a file for {@code systole apply}. */
public final class ExportCommand implements ReadingCommand<Export> {

  @Override
  public Usage usage() {
    return new Usage("export", "", "Print the configuration as a file for 'systole apply'")
        .description(
            "The order is stable. The status, and values that the cluster or its agents write, are"
                + " left out. Passwords are included.")
        .example("", "prints XML")
        .example("--output-as=commands", "prints the commands that build it");
  }

  @Override
  public ImmutableList<String> formats() {
    return ImmutableList.of("xml", "commands");
  }

  @Override
  public Class<Export> result() {
    return Export.class;
  }

  @Override
  public Export ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return Export.of(context.cib().query(""));
  }

  @Override
  public void print(Context context, CommandLine line, Export export) {
    context
        .terminal()
        .document(
            line.getOptionValue("output-as", "xml").equals("xml") ? export.xml() : export.script());
  }
}
