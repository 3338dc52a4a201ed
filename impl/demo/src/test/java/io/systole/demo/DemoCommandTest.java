package io.systole.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.systole.tools.command.Command;
import io.systole.tools.command.Usage;
import java.util.ServiceLoader;
import org.apache.commons.cli.Option;
import org.junit.jupiter.api.Test;

final class DemoCommandTest {

  /** Scripts use these names. */
  @Test
  void theCommandLineFindsItWithTheOptionsThatWereReleased() {
    Command command =
        Iterables.getOnlyElement(ImmutableList.copyOf(ServiceLoader.load(Command.class)));
    assertEquals("demo", command.usage().words());
    assertEquals(
        ImmutableSet.of("once", "dir", "keep-logs"),
        command.usage().options().getOptions().stream()
            .map(Option::getLongOpt)
            .collect(ImmutableSet.toImmutableSet()));
    for (Usage.Example example : command.usage().examples()) {
      assertTrue(example.line().startsWith("systole demo"), example.line());
    }
  }
}
