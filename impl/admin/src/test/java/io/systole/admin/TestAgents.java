package io.systole.admin;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import io.systole.admin.access.Session;
import io.systole.admin.agents.AgentCatalog;
import io.systole.agents.AgentMetadata;
import io.systole.testing.FileCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Agents that only describe themselves. Each is run once per process. */
final class TestAgents {

  static final AgentCatalog CATALOG = catalog();

  private TestAgents() {}

  private static AgentCatalog catalog() {
    try {
      Path folder = Files.createTempDirectory("agents");
      try (Session session =
          new Session(
              new FileCluster(folder).configuration(),
              new Caller("test", _ -> "", false, _ -> {}))) {
        write(folder, "plain", "<parameter name='state' unique='1'/><parameter name='fake'/>", "");
        write(
            folder,
            "address",
            "<parameter name='ip' unique='1' required='1'/><parameter name='nic'/>",
            "");
        write(
            folder, "stateful", "", "<action name='promote' timeout='9s'/><action name='notify'/>");
        write(
            folder,
            "leading",
            "",
            "<action name='promote'/><action name='monitor' role='Promoted' interval='9s' timeout='3s'/>");
        AgentCatalog catalog = session.agentCatalog();
        for (String agent :
            List.of(
                "ocf:test:plain",
                "ocf:test:address",
                "ocf:test:stateful",
                "ocf:test:leading",
                "stonith:fence_apc")) {
          AgentMetadata _ = catalog.describe(AgentCatalog.parse(agent));
        }
        return catalog;
      } finally {
        MoreFiles.deleteRecursively(folder);
      }
    } catch (IOException | AdminException e) {
      throw new AssertionError(e);
    }
  }

  private static void write(Path folder, String name, String parameters, String actions)
      throws IOException {
    Path script = Files.createDirectories(folder.resolve("ocf/resource.d/test")).resolve(name);
    Files.writeString(
        script,
        "#!/bin/sh\necho \"<resource-agent name='a'><parameters>"
            + parameters
            + "</parameters><actions><action name='monitor' interval='10s'/>"
            + actions
            + "</actions></resource-agent>\"\n");
    assertTrue(script.toFile().setExecutable(true));
  }
}
