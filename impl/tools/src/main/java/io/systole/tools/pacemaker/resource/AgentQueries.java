package io.systole.tools.pacemaker.resource;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentCatalog;
import io.systole.agents.AgentException;
import io.systole.agents.AgentRunner;
import io.systole.agents.InstalledAgents;
import io.systole.agents.ResourceClass;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.OptionMetadataWriter;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** The queries of {@code crm_resource} about this machine's agents. They need no cluster. */
record AgentQueries(Context context, TextOrXmlOutput answer) {

  static Options commands() {
    return new PacemakerOptions()
        .flag("", "list-standards", "Show the classes that resources can have.")
        .flag("", "list-ocf-providers", "Show the providers of OCF agents.")
        .value("", "list-ocf-alternatives", "TYPE", "Show the providers that have this agent.")
        .value("", "list-agents", "CLASS[:PROVIDER]", "Show the agents, init scripts or units.")
        .value("", "show-metadata", "CLASS[:PROVIDER]:TYPE", "Print an agent's description.")
        .value("", "list-options", "KIND", "Describe the options of a kind: primitive or fencing.")
        .get();
  }

  void run(String what, CommandLine line) throws AdminException {
    String value = line.getOptionValue(what, "");
    try {
      switch (what) {
        case "list-standards" ->
            list(
                Element.of("standards"),
                "standard",
                Arrays.stream(ResourceClass.values()).map(ResourceClass::toString).toList());
        case "list-agents" -> agents(Splitter.on(':').limit(2).splitToList(value));
        case "show-metadata" ->
            answer.addDocument(
                "metadata",
                new AgentRunner(context.agents()).metadataText(AgentCatalog.parse(value)));
        case "list-options" -> options(value).add(answer, line.hasOption("all"));
        default ->
            list(
                Element.of("providers", "standard", "ocf"),
                "provider",
                new InstalledAgents(context.agents()).providers(value));
      }
    } catch (AgentException e) {
      throw new AdminException(Kind.NO_SUCH, String.valueOf(e.getMessage()), "");
    }
  }

  static OptionMetadataWriter options(String kind) throws AdminException {
    return switch (kind) {
      case "primitive" -> OptionMetadataWriter.PRIMITIVE;
      case "fencing" -> OptionMetadataWriter.FENCING;
      default ->
          throw ToolException.terse(
              ExitCode.USAGE, "Error parsing option --list-options", "Give primitive or fencing.");
    };
  }

  private void agents(List<String> parts) throws AdminException, AgentException {
    ResourceClass standard =
        ResourceClass.of(parts.getFirst())
            .orElseThrow(() ->
                AdminException.usage(
                    "there is no class '" + parts.getFirst() + "'",
                    "See crm_resource --list-standards."));
    String provider = parts.size() > 1 ? parts.get(1) : "";
    Element all = Element.of("agents", "standard", standard.toString());
    list(
        provider.isEmpty() ? all : all.with("provider", provider),
        "agent",
        new InstalledAgents(context.agents()).types(standard, provider));
  }

  private void list(Element all, String each, Collection<String> names) {
    names.forEach(answer::note);
    answer.add(
        all.withChildren(
            names.stream().map(name -> Element.builder(each).text(name).build()).toList()));
  }
}
