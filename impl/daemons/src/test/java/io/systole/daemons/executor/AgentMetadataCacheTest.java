package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentMetadata;
import io.systole.cib.graph.TransitionKey;
import io.systole.daemons.runtime.ManualNode;
import io.systole.kernel.AgentName;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.testing.roles.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AgentMetadataCacheTest {

  @TempDir private Path folder;

  @Test
  void aStartSeesAnUpdatedAgent() throws Exception {
    install("1");
    ManualNode node = new ManualNode(folder, NodeSettings.engine(1) + "<agents ocf='ocf'/>");
    AgentMetadataCache descriptions = new AgentMetadataCache(node.agents(), node);
    assertEquals(Optional.of("1"), version(node, descriptions, "start"));

    install("2");
    assertEquals(Optional.of("1"), version(node, descriptions, "start"), "a burst of starts");
    assertEquals(Optional.empty(), version(node, descriptions, "stop"));
    assertEquals(Optional.of("2"), version(node, descriptions, "start"), "a restart");

    install("3");
    node.driver().pass(Duration.ofSeconds(3));
    assertEquals(Optional.of("3"), version(node, descriptions, "start"), "a move to this node");
  }

  private void install(String version) throws IOException {
    Path agent = Files.createDirectories(folder.resolve("ocf/resource.d/site")).resolve("db");
    Files.writeString(
        agent, "#!/bin/sh\necho '<resource-agent name=\"db\" version=\"" + version + "\"/>'\n");
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
  }

  private static Optional<String> version(
      ManualNode node, AgentMetadataCache descriptions, String action) throws InterruptedException {
    OperationOrder order =
        new OperationOrder(
            new TransitionKey(1, 1, 0, "uuid"),
            "db",
            new AgentName("ocf", "site", "db"),
            OperationKey.once(action),
            ImmutableSortedMap.of());
    return node.driver().await(descriptions.of(order)).map(AgentMetadata::version);
  }
}
