package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plugins of cluster-glue. Only {@code null} is run, which switches nothing. */
@Timeout(300)
final class FencePluginsTest {

  private static final Map<String, String> TWO_HOSTS = Map.of("hostlist", "node7 node8");

  @TempDir Path folder;

  private static FenceAgents installed() {
    assumeTrue(
        Files.isExecutable(AgentSettings.FENCE_FOLDER.resolve("stonith")),
        "the package cluster-glue is not installed");
    return new FenceAgents(AgentSettings.standard(Path.of("/nowhere")));
  }

  /** Its program knows one plugin, and prints how it was called. */
  private FenceAgents recording() throws IOException {
    Path program = folder.resolve("stonith");
    Files.writeString(
        program,
        """
        #!/bin/sh
        [ "$1" != -L ] || exec echo external/box
        echo "$* | $ipaddr ${pcmk_host_check:-none} $nodename"
        """);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return new FenceAgents(
        new AgentSettings(
            Path.of("/nowhere"),
            ImmutableList.of(),
            ImmutableList.of(folder),
            ImmutableSortedMap.of()));
  }

  private static AgentResult ask(
      FenceAgents agents, String plugin, Map<String, String> parameters, FenceAction action) {
    return agents.run(
        new FenceCall(
            new FenceDevice("device", plugin, ImmutableSortedMap.copyOf(parameters)),
            action,
            Optional.of(FenceTarget.named("node7")).filter(_ -> action.hasTarget()),
            Duration.ofMinutes(2)));
  }

  @ParameterizedTest
  @CsvSource({
    "REBOOT, -E -T reset -- node7 | a b none node7",
    "OFF, -E -T off -- node7 | a b none node7",
    "ON, -E -T on -- node7 | a b none node7",
    "STATUS, -E -S | a b none node7",
    "MONITOR, -E -S | a b none",
    "LIST, -E -l | a b none"
  })
  void parametersAreInTheEnvironment(FenceAction action, String call) throws IOException {
    Map<String, String> parameters = Map.of("ipaddr", "a b", "pcmk_host_check", "status");
    AgentResult result = ask(recording(), "external/box", parameters, action);
    assertEquals("-t external/box " + call, result.output().text().strip());
  }

  @Test
  void aHealthyDeviceSaysNothingAboutANode() throws IOException {
    AgentResult result = ask(recording(), "external/box", Map.of(), FenceAction.STATUS);
    assertEquals(OperationStatus.ERROR, result.status());
  }

  @ParameterizedTest
  @CsvSource({"external/other", "external/../box", "-box", "fence_box"})
  void anotherNameIsNotInstalled(String plugin) throws IOException {
    FenceAgents agents = recording();
    AgentResult result = ask(agents, plugin, Map.of(), FenceAction.REBOOT);
    assertEquals(OperationStatus.NOT_INSTALLED, result.status());
    assertTrue(FenceAgents.reportsMissingAgent(result.reason()), result::reason);
    assertThrows(AgentException.class, () -> agents.metadata(plugin));
  }

  @Test
  @Tag("lab")
  void eachInstalledPluginHasTheActionsOfAFenceAgent() throws AgentException {
    FenceAgents agents = installed();
    assertTrue(agents.metadata("external/ipmi").hasParameter("ipaddr"));
    for (String plugin : agents.installed()) {
      if (FencePlugins.isPlugin(plugin)) {
        AgentMetadata metadata = agents.metadata(plugin);
        assertTrue(metadata.hasAction("reboot") && metadata.hasAction("list"), plugin);
        assertFalse(metadata.hasAction("status"), plugin);
      }
    }
  }

  @Test
  @Tag("lab")
  void aRealPluginListsAndResetsItsNodes() {
    FenceAgents agents = installed();
    String list = ask(agents, "null", TWO_HOSTS, FenceAction.LIST).output().text();
    assertEquals(ImmutableSet.of("node7", "node8"), FenceTargetList.names(list));
    for (FenceAction action :
        ImmutableList.of(FenceAction.VALIDATE, FenceAction.MONITOR, FenceAction.REBOOT)) {
      assertTrue(ask(agents, "null", TWO_HOSTS, action).isOk(), action::toString);
      assertFalse(ask(agents, "null", Map.of(), action).isOk(), action::toString);
    }
  }
}
