package io.systole.tools.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ConstraintAndOptionActions;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.listing.ConstraintList;
import io.systole.cib.CibVersion;
import io.systole.cib.secrets.RedactedData;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.Arguments;
import io.systole.tools.command.CatalogEditCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.EditCommand;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole constraint ...}: adds, changes, lists and deletes constraints. */
public final class ConstraintCommands {

  private ConstraintCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new Add(),
        new CatalogEditCommand(
            ConstraintAndOptionActions.UPDATE_CONSTRAINT,
            usage ->
                usage
                    .description(
                        "The settings are those of 'constraint add'; a location also"
                            + " has node. An empty value removes a setting. --rule replaces"
                            + " the rule or the node of a location, and keeps its score.")
                    .example("location-web-node1 score=50", "weakens a preference")
                    .example("location-web --rule 'site eq west'", "replaces a rule")),
        new ListAll(),
        new CatalogEditCommand(
            ConstraintAndOptionActions.DELETE_CONSTRAINT,
            usage -> usage.example("order-db-web", "removes one that 'constraint list' shows")));
  }

  private static final class Add implements EditCommand {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ConstraintAndOptionActions.ADD_CONSTRAINT)
          .description(
              "KIND is location (RESOURCE on NODE), colocation (RESOURCE with OTHER), order (FIRST"
                  + " then SECOND) or ticket (RESOURCE needs TICKET). An order or colocation of"
                  + " more than two resources is a chain: in 'a with b with c' each depends on the"
                  + " next. The score is INFINITY by default. Settings"
                  + " are the constraint's attributes, such as id, score, role, with-rsc-role,"
                  + " kind, first-action and loss-policy.")
          .example("location web on node1 score=100", "prefers node1")
          .example("location web --rule 'site ne east' score=-INFINITY", "keeps web in the east")
          .example(
              "colocation web with db-clone with-rsc-role=Promoted", "runs web beside the primary")
          .example(
              "location web --rule 'defined pingd' score-attribute=pingd",
              "prefers the node with the highest pingd")
          .example("order db then web", "starts db first, and stops it last");
    }

    @Override
    public AddConstraint edit(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ConstraintAndOptionActions.ADD_CONSTRAINT, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, CibVersion version) throws AdminException {
      AddConstraint added = edit(context, line);
      context
          .terminal()
          .line("made constraint " + added.settings().getOrDefault("id", added.defaultId()));
    }
  }

  private static final class ListAll implements ReadingCommand<ConstraintList> {
    @Override
    public Usage usage() {
      return new Usage("constraint list", "[RESOURCE|NODE]", "List the constraints")
          .example("web", "lists those that name web");
    }

    @Override
    public Class<ConstraintList> result() {
      return ConstraintList.class;
    }

    @Override
    public ConstraintList ask(Context context, CommandLine line) throws AdminException {
      Optional<String> subject = new Arguments(usage(), line).optionalLast(0);
      return ConstraintList.of(RedactedData.of(context.cib().query("")), subject);
    }

    @Override
    public void print(Context context, CommandLine line, ConstraintList list) {
      list.constraints().forEach(one -> context.terminal().line(one.id() + "\t" + one.text()));
    }
  }
}
