package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableSortedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class AlertAgentsTest {

  private static AgentResult run(AlertAgents.Account account, String program) {
    return new AlertAgents(
            AgentSettings.standard(Path.of("/nowhere")),
            new CommandRunner(new ProcessKiller()),
            Optional.of(account))
        .start(program, ImmutableSortedMap.of(), Duration.ofMinutes(2))
        .result()
        .join();
  }

  @Test
  @Tag("lab")
  void anAgentHasTheRightsOfItsAccountAlone() {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root becomes another user");
    AgentResult result = run(new AlertAgents.Account("nobody", "nogroup"), "/usr/bin/id");
    assertTrue(result.isOk(), result::toString);
    assertTrue(result.output().text().contains("(nobody)"), result::toString);
    assertFalse(result.output().text().contains("root"), result::toString);
  }

  @Test
  void aMissingAccountIsExplained() {
    AgentResult result = run(new AlertAgents.Account("no-such-user", "nogroup"), "/usr/bin/id");
    assertFalse(result.isOk());
    assertEquals(
        "alert agents run as the user no-such-user, which does not exist on this node; create it:"
            + " useradd --system --gid nogroup --no-create-home no-such-user",
        result.reason());
  }

  @Test
  void anAgentFindsPacemakersVariables(@TempDir Path own) throws IOException {
    Path program =
        Files.writeString(own.resolve("alert"), "#!/bin/sh\necho $PCMK_service $CRM_notify_node\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    AgentRun run =
        new AlertAgents(
                AgentSettings.standard(own),
                new CommandRunner(new ProcessKiller()),
                Optional.empty())
            .start(
                program.toString(),
                ImmutableSortedMap.of("CRM_alert_node", "n1"),
                Duration.ofMinutes(2));
    assertEquals("pacemaker-execd n1\n", run.result().join().output().text());
  }
}
