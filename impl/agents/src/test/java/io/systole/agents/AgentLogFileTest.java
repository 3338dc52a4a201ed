package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file that OCF agents log to. */
@Timeout(300)
final class AgentLogFileTest {
  private static final AgentName AGENT = AgentName.ocf("test", "Agent");

  @TempDir private Path folder;

  private AgentResult run(String action, String script) throws IOException {
    Path program = Files.createDirectories(folder.resolve("resource.d/test")).resolve("Agent");
    Files.writeString(program, "#!/bin/sh\ncd " + folder + "\n" + script + "\n");
    assertTrue(program.toFile().setExecutable(true));
    AgentSettings settings =
        new AgentSettings(
            folder,
            ImmutableList.of(folder),
            ImmutableList.of(),
            ImmutableSortedMap.of(),
            SystemServicePaths.NONE,
            Optional.of(folder.resolve("logs")));
    return new AgentRunner(settings).run(OwnAgents.call(AGENT, action, ImmutableMap.of()));
  }

  @Test
  void aChildThatOutlivesItsAgentLogsAndTheNextOperationReportsIt() throws IOException {
    AgentResult start =
        run("start", "mkfifo go done; (read x <go; echo tick >>$HA_LOGFILE; echo >done) &");
    assertEquals("", start.errors().text());
    assertEquals("tick\n", run("monitor", "echo >go; read x <done").errors().text());
    assertEquals("", run("monitor", "true").errors().text());
  }

  @Test
  void aCapturedValueHasNoLineOfTheLog() throws IOException {
    AgentResult result = run("start", "echo \"<$( (echo line >>$HA_LOGFILE; echo 5) 2>&1)>\"");
    assertEquals("<5>\n", result.output().text());
    assertEquals("line\n", result.errors().text());
  }

  @ParameterizedTest
  @CsvSource({"ERROR: locked, ERROR: locked", "INFO: starting, no such file"})
  void theLastLineExplainsAFailure(String logged, String last) throws IOException {
    String script = "echo 'A[1]:  " + logged + "' >>$HA_LOGFILE; printf 'no such file' >&2; exit 1";
    List<String> lines = run("start", script).errors().text().lines().toList();
    assertEquals(2, lines.size());
    assertEquals(last, AgentResultConverter.message(lines.getLast()));
  }

  @Test
  void aFileIsBoundedAndGoesWithItsResource() throws IOException {
    Path file = folder.resolve("logs/thing.log");
    AgentResult start = run("start", "yes | head -c 100000 >>$HA_LOGFILE");
    assertEquals(100_000 - Command.KEPT_OUTPUT_BYTES, start.errors().dropped());
    Files.write(file, new byte[AgentLogFile.MAX_BYTES + 1]);
    AgentLogFile.trim(folder.resolve("logs"));
    assertEquals(0, Files.size(file));
    assertTrue(run("stop", "true").isOk());
    assertFalse(Files.exists(file));
  }

  @Test
  void noNameLeadsOutOfTheFolder() {
    assertEquals(folder, AgentLogFile.of(folder, "../a b").orElseThrow().path().getParent());
  }
}
