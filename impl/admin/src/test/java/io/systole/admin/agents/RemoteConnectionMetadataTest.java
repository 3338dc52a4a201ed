package io.systole.admin.agents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RemoteConnectionMetadataTest {

  @Test
  void aConnectionIsDescribedWithOrWithoutPacemakersAgents(@TempDir Path empty) throws Exception {
    AgentCatalog catalog = new AgentCatalog(() -> AgentSettings.standard(empty));
    AgentMetadata described = catalog.describe(AgentCatalog.parse("ocf:pacemaker:remote"));
    assertTrue(described.hasParameter("server"));
    assertFalse(described.hasParameter("sever"));
    assertTrue(RemoteConnectionMetadata.metadata().hasAction("monitor"));
  }
}
