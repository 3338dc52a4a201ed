package io.systole.tools.resource;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.Cleanup;
import io.systole.admin.actions.ResourceControl;
import io.systole.admin.actions.Restart;
import io.systole.admin.change.Action;
import io.systole.tools.Arguments;
import io.systole.tools.ChangeOutput;
import io.systole.tools.ChangingCommand;
import io.systole.tools.Command;
import io.systole.tools.Command.Usage;
import io.systole.tools.Context;
import io.systole.tools.UsageBuilder;
import java.time.Instant;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** The commands that start, stop, move and clean up resources. */
public final class ResourceCommands {

  private ResourceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new SetMeta("start", "target-role", "Started", "Let a resource run"),
        new SetMeta("stop", "target-role", "Stopped", "Stop a resource and keep it stopped"),
        new SetMeta(
            "manage", "is-managed", "true", "Let the cluster start and stop a resource again"),
        new SetMeta(
            "unmanage", "is-managed", "false", "Leave a resource as it is; its monitors go on"),
        new Place(false, "Move a resource to a node and prefer that node from now on"),
        new Place(true, "Keep a resource away from a node"),
        new Clear(),
        new CleanUp(),
        new RestartCommand());
  }

  private record SetMeta(String word, String name, String value, String summary)
      implements ChangingCommand<String> {
    @Override
    public Usage usage() {
      return new UsageBuilder("resource " + word, "RESOURCE", summary)
          .description("Sets the meta-attribute " + name + " to " + value + ".")
          .example("web", word + "s web")
          .build();
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ResourceControl.setMeta(context.oneArgument(line, "RESOURCE"), name, value);
    }

    @Override
    public void print(Context context, CommandLine line, String id) {
      context
          .terminal()
          .line(
              name.equals("target-role")
                  ? id + " is asked to be " + value
                  : id + " is " + word + "d");
    }
  }

  /** Makes a location constraint of the name that Pacemaker's tools use. */
  private record Place(boolean ban, String summary)
      implements ChangingCommand<ResourceControl.Placed> {
    @Override
    public Usage usage() {
      return new UsageBuilder(ban ? "resource ban" : "resource move", "RESOURCE NODE", summary)
          .description(
              "Makes a location constraint with the score "
                  + (ban ? "-" : "")
                  + "INFINITY. It stays until 'systole resource clear RESOURCE'.")
          .example("web node2", Ascii.toLowerCase(summary))
          .build();
    }

    @Override
    public Action<ResourceControl.Placed> action(Context context, CommandLine line)
        throws AdminException {
      List<String> words = context.arguments(line, "RESOURCE", "NODE");
      return ResourceControl.place(ban, words.getFirst(), words.getLast(), Instant.now());
    }

    @Override
    public void print(Context context, CommandLine line, ResourceControl.Placed placed) {
      context.terminal().line("made constraint " + placed.constraint());
      placed.explanation().forEach(context.terminal()::line);
    }
  }

  private static final class Clear implements ChangingCommand<List<String>> {
    @Override
    public Usage usage() {
      return new UsageBuilder(
              "resource clear",
              "RESOURCE",
              "Remove what 'resource move' and 'resource ban' have left")
          .description(
              "Removes the location constraints of the resource whose id begins with cli-.")
          .example("web", "web may run anywhere again")
          .build();
    }

    @Override
    public Action<List<String>> action(Context context, CommandLine line) throws AdminException {
      return ResourceControl.clear(context.oneArgument(line, "RESOURCE"));
    }

    @Override
    public void print(Context context, CommandLine line, List<String> removed) {
      removed.forEach(id -> context.terminal().line("removed " + id));
      if (removed.isEmpty()) {
        context
            .terminal()
            .line(
                "nothing to clear: no constraint of "
                    + line.getArgList().getFirst()
                    + " begins with cli-");
      }
    }
  }

  private static final class CleanUp implements ChangingCommand<Cleanup.Cleaned> {
    @Override
    public Usage usage() {
      return new UsageBuilder("resource cleanup", "RESOURCE [NODE]", "Forget a resource's failures")
          .description(
              "Removes its fail counts and failed operations, on one node or on all, and probes it"
                  + " again. The whole group or clone is cleaned up, as by crm_resource --cleanup.")
          .example("web node2", "forgets web's failures on node2")
          .build();
    }

    @Override
    public Action<Cleanup.Cleaned> action(Context context, CommandLine line) throws AdminException {
      Arguments arguments = new Arguments(usage(), line);
      return Cleanup.of(arguments.word(0), arguments.optionalLast(1));
    }

    @Override
    public void print(Context context, CommandLine line, Cleanup.Cleaned cleaned) {
      cleaned.lines().forEach(context.terminal()::line);
      if (cleaned.attributes() > 0) {
        context
            .terminal()
            .line(
                "cleared "
                    + cleaned.attributes()
                    + " failure attributes of "
                    + line.getArgList().getFirst());
      }
    }
  }

  private static final class RestartCommand implements ChangingCommand<String> {
    @Override
    public Usage usage() {
      return new UsageBuilder(
              "resource restart", "RESOURCE [NODE]", "Stop a resource and start it again")
          .description(
              "Resources that depend on it are restarted too. Of a clone, NODE names one instance.")
          .example("web", "restarts web, and ends when it runs again")
          .build();
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      Arguments arguments = new Arguments(usage(), line);
      return new Restart(
          arguments.word(0),
          arguments.optionalLast(1),
          ChangeOutput.limit(context, line),
          context.terminal()::line);
    }

    @Override
    public void print(Context context, CommandLine line, String id) {
      context.terminal().line(id + " was restarted");
    }
  }
}
