package io.systole.tools.resource;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.StopBeforeEdit;
import io.systole.admin.catalog.ResourceEdits;
import io.systole.admin.change.Action;
import io.systole.admin.edits.CloneResource;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.GroupPosition;
import io.systole.admin.edits.MoveIntoGroup;
import io.systole.admin.edits.RenameResource;
import io.systole.admin.edits.Unclone;
import io.systole.admin.edits.Ungroup;
import io.systole.cib.CibVersion;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.CatalogEditCommand;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.EditCommand;
import io.systole.tools.command.SimpleEditCommand;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** The commands that change the definition of resources. */
public final class ResourceEditCommands {

  private ResourceEditCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new CreateCommand(),
        update(),
        new Delete(),
        rename(),
        group(),
        ungroup(),
        cloning(),
        unclone());
  }

  private static Command update() {
    return new CatalogEditCommand(
        ResourceEdits.UPDATE,
        usage ->
            usage
                .description(
                    "Names and values are checked as by 'resource create'. An empty value,"
                        + " as in NAME=, removes the setting. --op changes the operation of that"
                        + " name and role, or adds it.")
                .example(
                    "address ip=192.0.2.11", "changes a parameter, which restarts the resource")
                .example("web --op 'monitor interval=30s'", "changes the monitor")
                .example("web --meta migration-threshold=3", "moves web after three failures"));
  }

  private static final class Delete implements EditCommand {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ResourceEdits.DELETE)
          .description(
              "Their members go too, and so do their constraints, their fencing levels, and a"
                  + " group or clone that becomes empty.")
          .example("web", "stops and removes web");
    }

    @Override
    public ConfigurationEdit edit(Context context, CommandLine line) throws AdminException {
      return action(context, line).edit();
    }

    @Override
    public StopBeforeEdit action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ResourceEdits.DELETE, context, line);
    }
  }

  private static Command rename() {
    return new StoppingEdit(
        new SimpleEditCommand(
            new Usage("resource rename", "RESOURCE NAME", "Give a resource another name")
                .description(
                    "All references follow. A primitive is stopped under its old name and started"
                        + " under the new one. The members of a group or clone keep running.")
                .example("web shop", "renames web")
                .flag("force", "Do not stop it first."),
            arguments -> new RenameResource(arguments.word(0), arguments.last(1))));
  }

  private static Command group() {
    return new SimpleEditCommand(
        new Usage(
                "resource group",
                "GROUP RESOURCE...",
                "Put resources into a group, or change their order in it")
            .value("before", "MEMBER", "Put it before this member of the group.")
            .value("after", "MEMBER", "Put it after this member of the group.")
            .description(
                "The members of a group run on one node. They start in their order, and stop in"
                    + " reverse. The group may be new.")
            .example("shop address web", "makes the group shop")
            .example("shop data --before web", "starts data before web"),
        arguments ->
            new MoveIntoGroup(
                GroupPosition.of(
                    arguments.word(0), arguments.value("before"), arguments.value("after")),
                arguments.from(1)));
  }

  private static Command ungroup() {
    return new SimpleEditCommand(
        new Usage(
                "resource ungroup",
                "RESOURCE",
                "Take a member out of its group, or dissolve a group")
            .description(
                "The constraints of a dissolved group are removed, unless it had only one member."
                    + " Members keep its settings, tickets and bans.")
            .example("web", "takes web out of its group"),
        arguments -> new Ungroup(arguments.last(0)));
  }

  private static Command cloning() {
    return new SimpleEditCommand(
        new Usage("resource clone", "RESOURCE", "Run a resource or a group on every node")
            .description("Its constraints go to the clone.")
            .example("web --meta clone-max=2", "runs web on two nodes")
            .flag("promotable", "Promote one instance.")
            .value("name", "NAME", "The name of the clone (default: RESOURCE-clone).")
            .value("meta", "NAME=VALUE", "Set a meta-attribute of the clone; may be repeated."),
        arguments ->
            new CloneResource(
                arguments.last(0),
                arguments.value("name"),
                arguments.has("promotable"),
                arguments.pairs("meta")));
  }

  private static Command unclone() {
    return new SimpleEditCommand(
        new Usage("resource unclone", "RESOURCE", "Run a cloned resource on one node only")
            .description("The constraints of the clone go to the resource.")
            .example("web-clone", "removes the clone and keeps web"),
        arguments -> new Unclone(arguments.last(0)));
  }

  /** Stops a resource before an edit that makes the resource's id vanish, such as a rename. */
  private record StoppingEdit(SimpleEditCommand command) implements EditCommand {
    @Override
    public Usage usage() {
      return command.usage();
    }

    @Override
    public ConfigurationEdit edit(Context context, CommandLine line) throws AdminException {
      return command.edit(context, line);
    }

    @Override
    public Action<CibVersion> action(Context context, CommandLine line) throws AdminException {
      return new StopBeforeEdit(
          edit(context, line), line.hasOption("force"), ChangeOutput.limit(context, line));
    }
  }
}
