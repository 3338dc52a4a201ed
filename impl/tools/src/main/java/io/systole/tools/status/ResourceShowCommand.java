package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.ResourceDefinition;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.xml.Xml;
import org.apache.commons.cli.CommandLine;

/** {@code systole resource show}: the configuration of a resource. */
public final class ResourceShowCommand implements ReadingCommand<ResourceDefinition> {

  @Override
  public Usage usage() {
    return new Usage("resource show", "RESOURCE", "Print the configuration of a resource")
        .description(
            "A terminal gets a summary. A pipe or a file gets the XML, and standard error"
                + " then lists each value in effect with its origin. --output-as=summary or xml"
                + " chooses one.")
        .example("web", "prints web's settings, operations and constraints")
        .example("web --output-as=xml", "prints its XML");
  }

  @Override
  public Class<ResourceDefinition> result() {
    return ResourceDefinition.class;
  }

  @Override
  public ResourceDefinition ask(Context context, CommandLine line) throws AdminException {
    String id = context.oneArgument(line, "RESOURCE");
    return ResourceDefinition.of(context, context.cib().query(""), id);
  }

  @Override
  public ImmutableList<String> formats() {
    return ImmutableList.of("text", "summary", "xml");
  }

  @Override
  public void print(Context context, CommandLine line, ResourceDefinition result)
      throws AdminException {
    String format = line.getOptionValue("output-as", "text");
    if (format.equals("summary") || (format.equals("text") && context.terminal().interactive())) {
      new ResourceText(context.terminal(), IdReferenceResolver.of(context.cib().query("")))
          .print(result);
      return;
    }
    context.terminal().document(Xml.writeIndented(result.definition()));
    // The details go to standard error, so that the XML can be edited and loaded again.
    result.settings().forEach(setting -> context.terminal().err().println(setting.text()));
    result.progress().sentences().forEach(context.terminal().err()::println);
    result.watches().forEach(watch -> context.terminal().err().println(watch.sentence()));
  }
}
