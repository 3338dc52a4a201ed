package io.systole.tools.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.DeleteObjects;
import io.systole.admin.edits.Pairs;
import io.systole.admin.listing.ConstraintList;
import io.systole.cib.CibVersion;
import io.systole.tools.Arguments;
import io.systole.tools.Command;
import io.systole.tools.Command.Usage;
import io.systole.tools.Context;
import io.systole.tools.EditCommand;
import io.systole.tools.ReadingCommand;
import io.systole.tools.SimpleEdit;
import io.systole.tools.UsageBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** {@code systole constraint ...}. */
public final class ConstraintCommands {

  private ConstraintCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new Add(),
        new ListAll(),
        new SimpleEdit(
            new UsageBuilder("constraint delete", "ID...", "Remove constraints")
                .example("order-db-web", "removes one that 'constraint list' shows")
                .build(),
            arguments -> new DeleteObjects(DeleteObjects.Type.CONSTRAINT, arguments.from(0))));
  }

  private static final class Add implements EditCommand {
    @Override
    public Usage usage() {
      return new UsageBuilder(
              "constraint add",
              "KIND NAME... [SETTING=VALUE...]",
              "Add a constraint on places or order")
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
          .example("order db then web", "starts db first, and stops it last")
          .value("rule", "RULE", "For a location: tests of node attributes, in place of a node.")
          .value("score", "SCORE", "The same as score=SCORE.")
          .build();
    }

    @Override
    public AddConstraint edit(Context context, CommandLine line) throws AdminException {
      Arguments arguments = new Arguments(usage(), line);
      AddConstraint.Type type = AddConstraint.Type.named(arguments.word(0));
      List<String> names = arguments.from(1).stream().filter(word -> !word.contains("=")).toList();
      List<String> settings =
          Stream.concat(
                  arguments.rest(1).stream().filter(word -> word.contains("=")),
                  arguments.value("score").map(score -> "score=" + score).stream())
              .toList();
      return new AddConstraint(
          type,
          AddConstraint.withoutFillers(names),
          arguments.value("rule"),
          Pairs.parse(settings),
          !AddConstraint.withoutFillers(names).equals(names));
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
      return new UsageBuilder("constraint list", "[RESOURCE|NODE]", "List the constraints")
          .example("web", "lists those that name web")
          .build();
    }

    @Override
    public Class<ConstraintList> result() {
      return ConstraintList.class;
    }

    @Override
    public ConstraintList ask(Context context, CommandLine line) throws AdminException {
      Optional<String> subject = new Arguments(usage(), line).optionalLast(0);
      return ConstraintList.of(context.cib().query(""), subject);
    }

    @Override
    public void print(Context context, CommandLine line, ConstraintList list) {
      list.constraints().forEach(one -> context.terminal().line(one.id() + "\t" + one.text()));
    }
  }
}
