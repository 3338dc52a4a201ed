package io.systole.tools.resource;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.change.Action;
import io.systole.admin.status.AgentTrace;
import io.systole.cib.values.Values;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ClusterChangeCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** The commands that pause monitors, trace an agent, and let a failed primary start again. */
public final class FailureHandlingCommands {

  private FailureHandlingCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(new Pause(), new Resume(), new Release(), new Trace());
  }

  private static final class Pause implements ClusterChangeCommand<String> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ResourceAndNodeActions.PAUSE_MONITOR)
          .description(
              "Sets the meta-attribute monitors-paused-until. The resource runs on, and the cluster"
                  + " still moves and stops it. Its crash is not noticed meanwhile.")
          .example("db --for 2h", "no monitor of db runs during a backup");
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ResourceAndNodeActions.PAUSE_MONITOR, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String end) {
      context
          .terminal()
          .line("the monitors of " + line.getArgList().getFirst() + " are paused until " + end);
    }
  }

  private static final class Resume implements ClusterChangeCommand<String> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ResourceAndNodeActions.RESUME_MONITOR)
          .description("Removes the meta-attribute monitors-paused-until, also from the members.")
          .example("db", "the monitors of db run again");
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ResourceAndNodeActions.RESUME_MONITOR, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String id) {
      context.terminal().line("monitors-paused-until is removed from " + id);
    }
  }

  private static final class Release implements ClusterChangeCommand<List<String>> {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ResourceAndNodeActions.RELEASE)
          .description(
              "Removes the constraint that hold-failed-primary has added. Rebuild the instance's"
                  + " data first. Its fail counts stay until a clean-up.")
          .example("db-clone node1", "db may start on node1 again");
    }

    @Override
    public Action<List<String>> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ResourceAndNodeActions.RELEASE, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, List<String> nodes) {
      String id = line.getArgList().getFirst();
      nodes.forEach(node -> context.terminal().line("released " + id + " on " + node));
      if (nodes.isEmpty()) {
        context.terminal().line("nothing to release: " + id + " is not held");
      }
    }
  }

  private static final class Trace implements ReadingCommand<AgentTrace> {
    private static final String CALLS = "calls";
    private static final String FOR = "for";

    @Override
    public Usage usage() {
      return new Usage(
              "resource trace",
              "RESOURCE [NODE]",
              "Show the shell trace of a resource's next calls")
          .description(
              "Waits for the next calls of the resource's agent, on one node or on all, and prints"
                  + " each without secrets. It changes no configuration and restarts nothing. The"
                  + " status is 124 if no call has come.")
          .example("db", "prints the next monitor of db")
          .example("db node2 --calls 5 --for 1h", "prints up to five calls on node2")
          .value(CALLS, "NUMBER", "End after so many calls; 1 by default.")
          .value(FOR, "TIME", "End after this time; 10min by default.");
    }

    @Override
    public Class<AgentTrace> result() {
      return AgentTrace.class;
    }

    @Override
    public AgentTrace ask(Context context, CommandLine line) throws AdminException {
      List<String> words = line.getArgList();
      if (words.isEmpty() || words.size() > 2) {
        throw AdminException.usage(
            "it takes a resource, and perhaps a node", "See systole resource trace --help.");
      }
      String time = line.getOptionValue(FOR, "10min");
      Duration limit =
          Values.strictDuration(time)
              .filter(Duration::isPositive)
              .orElseThrow(() ->
                  AdminException.usage("'" + time + "' is no time", "Give one such as 90s or 1h."));
      AgentTrace.Wanted wanted =
          new AgentTrace.Wanted(
              words.getFirst(),
              words.stream().skip(1).findFirst(),
              AgentTrace.Wanted.calls(Optional.ofNullable(line.getOptionValue(CALLS))),
              limit);
      return AgentTrace.of(
          context,
          wanted,
          call -> {
            if (!JsonOutput.isAsked(line)) {
              context.terminal().line("== " + call.heading());
              call.lines().forEach(context.terminal()::line);
            }
          });
    }

    @Override
    public void print(Context context, CommandLine line, AgentTrace result) {
      result.untraced().forEach(context.terminal().err()::println);
      if (result.calls().isEmpty()) {
        context.terminal().err().println("no call of " + result.resource() + " has ended in time");
      }
    }

    @Override
    public ExitCode exitCode(AgentTrace result) {
      return result.calls().isEmpty() ? ExitCode.TIMEOUT : ExitCode.OK;
    }
  }
}
