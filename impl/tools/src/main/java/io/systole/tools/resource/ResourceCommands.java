package io.systole.tools.resource;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.CibFragments;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.pacemaker.resource.ResourceCleanup;
import io.systole.xml.Element;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole resource ...}: what an administrator asks of single resources. */
public final class ResourceCommands {

  private ResourceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new CreateCommand(),
        new SetRole("start", "Started", "Let a resource run"),
        new SetRole("stop", "Stopped", "Stop a resource and keep it stopped"),
        new Place("move", "INFINITY", "Move a resource to a node and prefer that node from now on"),
        new Place("ban", "-INFINITY", "Keep a resource away from a node"),
        new Clear(),
        new Cleanup());
  }

  /** Finds a resource in the CIB. If it is missing, the error suggests existing ones. */
  static Element resource(Context context, Element cib, String id) throws AdminException {
    Optional<Element> found = CibFragments.resource(cib, id);
    if (found.isEmpty()) {
      throw AdminException.noSuch("resource", id, CibFragments.resourceIds(cib));
    }
    return found.get();
  }

  /** Sets the meta-attribute {@code target-role}. */
  private record SetRole(String word, String role, String summary) implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "resource " + word,
          "RESOURCE",
          summary,
          "Sets the meta-attribute target-role to " + role + ".",
          ImmutableList.of(new Example("systole resource " + word + " web", word + "s web")),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      String id = context.oneArgument(line, "RESOURCE");
      CibAccess access = context.cib();
      Element cib = access.query("");
      Element setting = CibFragments.metaAttribute(resource(context, cib, id), "target-role", role);
      access.modify("resources", CibFragments.around(cib, id, setting).orElseThrow());
      context.terminal().line(id + " is asked to be " + role);
      return ExitCode.OK;
    }
  }

  /** Makes a location constraint of the name that Pacemaker's tools use. */
  private record Place(String word, String score, String summary) implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "resource " + word,
          "RESOURCE NODE",
          summary,
          "Makes a location constraint with the score "
              + score
              + ". It stays until 'systole resource clear RESOURCE'.",
          ImmutableList.of(
              new Example(
                  "systole resource " + word + " web node2",
                  summary.toLowerCase(java.util.Locale.ROOT))),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      ImmutableList<String> words = context.arguments(line, "RESOURCE", "NODE");
      String id = words.get(0);
      String node = words.get(1);
      if (word.equals("move")) {
        Placements.move(context, id, node);
      } else {
        Placements.ban(context, id, node);
      }
      return ExitCode.OK;
    }
  }

  private static final class Clear implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "resource clear",
          "RESOURCE",
          "Remove what 'resource move' and 'resource ban' have left",
          "Removes the location constraints of the resource whose id begins with cli-.",
          ImmutableList.of(new Example("systole resource clear web", "web may run anywhere again")),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      String id = context.oneArgument(line, "RESOURCE");
      Placements.clear(context, id);
      return ExitCode.OK;
    }
  }

  private static final class Cleanup implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "resource cleanup",
          "RESOURCE [NODE]",
          "Forget a resource's failures",
          "Removes its fail counts and failed operations, on one node or on all, and probes it"
              + " again. The whole group or clone is cleaned up, as by crm_resource --cleanup.",
          ImmutableList.of(
              new Example("systole resource cleanup web node2", "forgets web's failures on node2")),
          new Options());
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      if (line.getArgList().isEmpty() || line.getArgList().size() > 2) {
        throw AdminException.usage(
            "'resource cleanup' takes RESOURCE and, if you like, NODE",
            "See: systole help resource cleanup");
      }
      String id = line.getArgList().getFirst();
      resource(context, context.cib().query(""), id);
      int cleared =
          ResourceCleanup.run(context, id, line.getArgList().stream().skip(1).findFirst());
      if (cleared > 0) {
        context.terminal().line("cleared " + cleared + " failure attributes of " + id);
      }
      return ExitCode.OK;
    }
  }
}
