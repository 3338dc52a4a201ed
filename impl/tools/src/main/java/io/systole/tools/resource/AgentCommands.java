package io.systole.tools.resource;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentDescription;
import io.systole.admin.agents.AgentList;
import io.systole.agents.AgentMetadata;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;

/** {@code systole agent ...}: lists and describes agents. These commands need no cluster. */
public final class AgentCommands {
  private AgentCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(new ListAll(), new Show());
  }

  private static final class ListAll implements ReadingCommand<AgentList> {
    @Override
    public Usage usage() {
      return new Usage("agent list", "[TEXT]", "List the agents of this machine")
          .description(
              "Lists the resource agents and fence agents that have TEXT in their name. If TEXT"
                  + " is a class, such as systemd or lsb, it lists all of that class.")
          .example("sql", "lists agents for SQL databases");
    }

    @Override
    public Class<AgentList> result() {
      return AgentList.class;
    }

    @Override
    public AgentList ask(Context context, CommandLine line) throws AdminException {
      String text = line.getArgList().isEmpty() ? "" : context.oneArgument(line, "TEXT");
      return AgentList.of(context.agentCatalog(), text);
    }

    @Override
    public void print(Context context, CommandLine line, AgentList list) {
      list.agents().forEach(context.terminal()::line);
    }
  }

  private static final class Show implements ReadingCommand<AgentDescription> {
    @Override
    public Usage usage() {
      return new Usage(
              "agent show", "AGENT", "Describe an agent: parameters, defaults and an example")
          .description(
              "AGENT is CLASS[:PROVIDER]:TYPE, or the type alone if only one agent has it.")
          .example("IPaddr2", "describes ocf:heartbeat:IPaddr2");
    }

    @Override
    public Class<AgentDescription> result() {
      return AgentDescription.class;
    }

    @Override
    public AgentDescription ask(Context context, CommandLine line) throws AdminException {
      return AgentDescription.of(context.agentCatalog(), context.oneArgument(line, "AGENT"));
    }

    @Override
    public void print(Context context, CommandLine line, AgentDescription description) {
      String agent = description.agent();
      AgentMetadata metadata = description.metadata();
      Terminal out = context.terminal();
      out.line(agent + ": " + oneLine(metadata.description()));
      out.line("");
      out.line(metadata.parameters().isEmpty() ? "No parameters." : "Parameters:");
      for (AgentMetadata.Parameter parameter : metadata.parameters()) {
        String required = description.required().contains(parameter.name()) ? ", required" : "";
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
              + description.required().stream()
                  .map(name -> " " + name + "=VALUE")
                  .collect(Collectors.joining()));
    }

    private static String oneLine(String text) {
      return CharMatcher.whitespace().trimAndCollapseFrom(text, ' ');
    }
  }
}
