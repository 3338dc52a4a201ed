package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.Command.Care;
import io.systole.posix.ProcessStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FailedAgentCleanupTest {

  @Test
  void aTimeoutNamesTheProcessThatHasWaited() {
    CommandResult result = run("setsid -w tail -f /dev/null --pid $$; :", 2, Care.EXPLAIN);
    assertTrue(result.aftermath().cause().startsWith("tail waited "), result.toString());
    assertTrue(result.aftermath().report().contains(": tail -f /dev/null"), result.toString());
    assertTrue(result.aftermath().report().contains("; load "), result.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sleep 600 & echo $!; exit 1",
        "setsid sleep 600 & echo $!; exit 1",
        "env -i sleep 600 & echo $!; exit 1",
        "env -i setsid sleep 600 & echo $!; wait"
      })
  void noProcessOfAFailureOutlastsItsSweep(String script) throws IOException {
    CommandResult result = run(script, 2, Care.SWEEP);
    assertEquals("", result.aftermath().survivors());
    assertFalse(lives(result));
  }

  @Test
  void aSuccessIsNotSwept() throws IOException {
    CommandResult result = run("sleep 600 & echo $!", 60, Care.SWEEP);
    assertTrue(lives(result));
    ProcessHandle.of(pid(result)).ifPresent(ProcessHandle::destroyForcibly);
  }

  @Test
  void aSurvivorMakesTheFailureAHardOne() {
    CommandResult result =
        new CommandResult(
            CommandResult.Ending.EXITED,
            1,
            ProcessOutput.NONE,
            ProcessOutput.NONE,
            Duration.ZERO,
            new CommandResult.Aftermath("", "", "the processes [7]"));
    assertEquals(OperationStatus.ERROR_HARD, AgentResultConverter.of(result, "stop").status());
  }

  private static CommandResult run(String script, int seconds, Care care) {
    return new CommandRunner(new ProcessKiller())
        .run(
            new Command(
                ImmutableList.of("/bin/sh", "-c", script),
                ImmutableSortedMap.of(AgentCall.MARK, UUID.randomUUID().toString()),
                "",
                Command.Limits.of(Duration.ofSeconds(seconds)).with(Care.EXPLAIN).with(care)));
  }

  private static boolean lives(CommandResult result) throws IOException {
    return ProcessStatus.of(pid(result)).filter(status -> !status.dead()).isPresent();
  }

  private static long pid(CommandResult result) {
    return Long.parseLong(result.output().text().strip());
  }
}
