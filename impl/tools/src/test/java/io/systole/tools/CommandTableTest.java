package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.junit.jupiter.api.Test;

/** Commands of other modules are known, and cost nothing where they are not needed. */
final class CommandTableTest {

  private record Named(String words) implements Command {

    @Override
    public Usage usage() {
      return new Usage(words, "", "");
    }

    @Override
    public ExitCode run(Context context, CommandLine line) {
      return ExitCode.OK;
    }
  }

  @Test
  void aCommandOfAnotherModuleIsFoundAndListed() {
    CommandTable table =
        CommandTable.of(
            ImmutableList.of(new Named("own")), () -> ImmutableList.of(new Named("other one")));
    assertEquals(
        new CommandTable.Match(new Named("other one"), List.of("-x")),
        table.match(List.of("other", "one", "-x")).orElseThrow());
    assertEquals(ImmutableSet.of("other one", "own"), table.commands().keySet());
    assertEquals(1, table.group("other").size());
  }

  @Test
  void otherModulesAreNotAskedForAnOwnCommand() {
    CommandTable table =
        CommandTable.of(
            ImmutableList.of(new Named("own")),
            () -> {
              throw new IllegalStateException("asked");
            });
    assertTrue(table.match(List.of("own", "argument")).isPresent());
    assertThrows(IllegalStateException.class, () -> table.match(List.of("other")));
  }
}
