package io.systole.tools.configuration;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.edits.AddFenceLevel;
import io.systole.admin.edits.DeleteFenceLevels;
import io.systole.admin.edits.LevelTarget;
import io.systole.admin.listing.FenceLevelList;
import io.systole.cib.secrets.RedactedData;
import io.systole.tools.command.Arguments;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.SimpleEditCommand;
import io.systole.tools.command.Usage;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole fence-level ...}: adds, deletes and lists the fencing levels of nodes. */
public final class FenceLevelCommands {

  private static final String PATTERN = "TARGET is a regular expression for names of nodes.";

  private FenceLevelCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new SimpleEditCommand(
            new Usage(
                    "fence-level add",
                    "TARGET LEVEL DEVICE...",
                    "Add a step to the fencing of a node")
                .description(
                    "Levels are tried in rising order until all devices of one have succeeded."
                        + " TARGET is a node, or ATTRIBUTE=VALUE.")
                .example("node1 1 board1", "tries the management board first")
                .example("node1 2 pdu-a pdu-b", "then cuts both power supplies")
                .flag("pattern", PATTERN)
                .value("id", "ID", "The id of the level."),
            arguments ->
                new AddFenceLevel(
                    target(arguments),
                    index(arguments.word(1)),
                    ImmutableList.copyOf(
                        Splitter.on(',')
                            .omitEmptyStrings()
                            .split(String.join(",", arguments.from(2)))),
                    arguments.value("id"))),
        new SimpleEditCommand(
            new Usage(
                    "fence-level delete",
                    "TARGET [LEVEL]",
                    "Remove one fencing level of a node, or all")
                .example("node1 2", "removes the second level")
                .flag("pattern", PATTERN),
            arguments -> {
              Optional<String> level = arguments.optionalLast(1);
              return new DeleteFenceLevels(
                  target(arguments),
                  level.isEmpty() ? Optional.empty() : Optional.of(index(level.get())));
            }),
        new ListAll());
  }

  private static LevelTarget target(Arguments arguments) throws AdminException {
    return new LevelTarget(arguments.word(0), arguments.has("pattern"));
  }

  private static int index(String text) throws AdminException {
    Integer index = Ints.tryParse(text);
    if (index == null) {
      throw AdminException.usage("'" + text + "' is no level", "Give a number from 1.");
    }
    return index;
  }

  private static final class ListAll implements ReadingCommand<FenceLevelList> {
    @Override
    public Usage usage() {
      return new Usage("fence-level list", "", "List the fencing levels")
          .example("", "prints a line per level");
    }

    @Override
    public Class<FenceLevelList> result() {
      return FenceLevelList.class;
    }

    @Override
    public FenceLevelList ask(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      return FenceLevelList.of(RedactedData.of(context.cib().query("")));
    }

    @Override
    public void print(Context context, CommandLine line, FenceLevelList list) {
      list.levels()
          .forEach(level ->
              context
                  .terminal()
                  .line(
                      level.target().text()
                          + "\t"
                          + level.index()
                          + "\t"
                          + String.join(" ", level.devices())));
    }
  }
}
