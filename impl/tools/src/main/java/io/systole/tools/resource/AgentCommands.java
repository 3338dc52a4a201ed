package io.systole.tools.resource;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.NewResource;
import io.systole.agents.AgentMetadata;
import io.systole.agents.ResourceClass;
import io.systole.kernel.AgentName;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.Terminal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole agent ...}: what resources can be made of. These commands need no cluster. */
public final class AgentCommands {
  private AgentCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(new ListAll(), new Show());
  }

  private static final class ListAll implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "agent list",
          "[TEXT]",
          "List the agents of this machine",
          "Lists the resource agents and fence agents that have TEXT in their name. If TEXT"
              + " is a class, such as systemd or lsb, it lists all of that class.",
          ImmutableList.of(
              new Command.Example("systole agent list sql", "lists agents for SQL databases")),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      String text =
          line.getArgList().isEmpty() ? "" : Ascii.toLowerCase(context.oneArgument(line, "TEXT"));
      AgentCatalog catalog = context.agentCatalog();
      Optional<ResourceClass> standard = ResourceClass.of(text);
      List<AgentName> agents = standard.isPresent() ? catalog.of(standard.get()) : catalog.all();
      List<String> names =
          agents.stream()
              .map(AgentName::toString)
              .filter(name -> Ascii.toLowerCase(name).contains(text))
              .toList();
      if (names.isEmpty()) {
        throw new AdminException(
            Kind.NO_SUCH,
            "no agent has '" + text + "' in its name",
            "The packages resource-agents and fence-agents have most agents.");
      }
      names.forEach(context.terminal()::line);
      return ExitCode.OK;
    }
  }

  private static final class Show implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "agent show",
          "AGENT",
          "Describe an agent: parameters, defaults and an example",
          "AGENT is CLASS[:PROVIDER]:TYPE, or the type alone if only one agent has it.",
          ImmutableList.of(
              new Command.Example("systole agent show IPaddr2", "describes ocf:heartbeat:IPaddr2")),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      AgentCatalog catalog = context.agentCatalog();
      AgentName agent = catalog.find(context.oneArgument(line, "AGENT"));
      AgentMetadata metadata = catalog.describe(agent);
      NewResource example = new NewResource("NAME", agent, metadata);
      Terminal out = context.terminal();
      out.line(agent + ": " + oneLine(metadata.description()));
      out.line("");
      out.line(metadata.parameters().isEmpty() ? "No parameters." : "Parameters:");
      for (AgentMetadata.Parameter parameter : metadata.parameters()) {
        String required = example.required().contains(parameter.name()) ? ", required" : "";
        String otherwise =
            parameter
                .defaultValue()
                .filter(value -> !value.isEmpty())
                .map(value -> ", default " + value)
                .orElse("");
        out.line("  " + parameter.name() + " (" + parameter.type() + required + otherwise + ")");
        out.line("      " + oneLine(parameter.description()));
      }
      out.line("");
      out.line("Example:");
      out.line(
          "  systole resource create NAME "
              + agent
              + example.required().stream()
                  .map(name -> " " + name + "=VALUE")
                  .collect(Collectors.joining()));
      return ExitCode.OK;
    }

    private static String oneLine(String text) {
      return CharMatcher.whitespace().trimAndCollapseFrom(text, ' ');
    }
  }
}
