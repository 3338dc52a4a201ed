package io.systole.setup.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentSettings;
import io.systole.node.secrets.Secrets;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentPreflightTest {

  /** The resource that runs on {@code a} becomes a fence device with a secret. */
  private static final String DEVICE =
      "class='ocf' provider='heartbeat' type='Dummy' -> class='stonith' type='fence_x'"
          + " & parameter passwd=lrm://";

  @TempDir Path folder;

  @BeforeEach
  void install() throws IOException {
    Path agent = folder.resolve("fence_x");
    Files.writeString(
        agent,
        """
        #!/bin/sh
        [ "$1" != -o ] || exec echo '<resource-agent name="fence_x"/>'
        given=$(grep ^passwd=)
        [ "$given" = passwd=swordfish ] || { echo "refused $given" >&2; exit 1; }
        """);
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
  }

  private List<Element> trial(String changes, String node) throws Exception {
    ClusterState cluster = Services.present(SampleCluster.cib(changes));
    AgentSettings settings =
        new AgentSettings(
            folder, ImmutableList.of(folder), ImmutableList.of(folder), ImmutableSortedMap.of());
    return new AgentPreflight(settings, Secrets.in(folder), cluster)
        .run(Objects.requireNonNull(cluster.node(node)));
  }

  private String onlyProblem(String changes) throws Exception {
    List<Element> found = trial(changes, "a");
    assertEquals(List.of("problem"), found.stream().map(Element::name).toList());
    return found.getFirst().attribute("text", "");
  }

  @Test
  void aMissingAgentIsAProblemWhereItIsUsed() throws Exception {
    assertTrue(onlyProblem("").startsWith("web: "));
    assertEquals(List.of(), trial("", "b"));
  }

  @Test
  void aDeviceIsMonitoredWithTheSecretsOfTheOtherManager() throws Exception {
    assertTrue(onlyProblem(DEVICE).contains("a secret that this node does not have"));
    Secrets.in(folder).set("web", "passwd", "open-sesame");
    String refusal = onlyProblem(DEVICE);
    assertTrue(refusal.contains("refused"), refusal);
    assertFalse(refusal.contains("open-sesame"), refusal);
    Secrets.in(folder).set("web", "passwd", "swordfish");
    assertEquals(List.of(), trial(DEVICE, "a"));
  }
}
