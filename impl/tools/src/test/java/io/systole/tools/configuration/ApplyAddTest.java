package io.systole.tools.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.FileCommands;
import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code systole apply --add}, and the rule that a recipe with {@code ping} needs. */
final class ApplyAddTest {

  private static final String RECIPE =
      """
      systole options set --resource-defaults resource-stickiness=100
      systole resource create ping Dummy --clone
      systole resource create ip Dummy fake=1 --group site
      systole resource create proxy Dummy --group site
      systole resource create extra Dummy --group old
      systole constraint add location site --rule 'defined pingd' score-attribute=pingd
      systole constraint add order web then site
      """;

  @TempDir private Path folder;
  private FileCommands cluster;
  private Path file;

  @BeforeEach
  void aClusterWithServices() throws Exception {
    cluster = new FileCommands(folder);
    cluster.run(
        "options set stonith-enabled=false",
        "options set --resource-defaults migration-threshold=3",
        "resource create web Dummy",
        "resource create first Dummy --group old",
        "constraint add location web on node1 score=5");
    file = Files.writeString(folder.resolve("recipe"), RECIPE);
  }

  @Test
  void presentObjectsStayAndASecondRunChangesNothing() throws Exception {
    List<String> before =
        cluster.commands().stream().filter(line -> !line.contains("-defaults")).toList();
    cluster.run("apply --add --yes " + file);
    assertTrue(cluster.commands().containsAll(before), cluster.commands()::toString);
    assertTrue(
        cluster
            .commands()
            .contains(
                "options set --resource-defaults migration-threshold=3 resource-stickiness=100"));
    assertTrue(
        cluster
            .commands()
            .contains("constraint add location site --rule 'defined pingd' score-attribute=pingd"));

    cluster.run("resource create last Dummy --group old", "resource create later Dummy");
    String applied = Files.readString(cluster.file());
    cluster.run("apply --add --check " + file, "apply --add " + file);
    assertEquals(applied, Files.readString(cluster.file()));
  }

  @Test
  void anObjectOfTheFileBecomesAsInTheFile() throws Exception {
    cluster.run("apply --add --yes " + file);
    List<String> before = cluster.commands();
    Files.writeString(file, RECIPE.replace("fake=1", "fake=2"));
    cluster.run("apply --add --yes " + file);
    assertEquals(
        before.stream().map(line -> line.replace("fake=1", "fake=2")).toList(), cluster.commands());
  }

  @Test
  void xmlIsAddedToo() throws Exception {
    Files.writeString(
        file,
        """
        <configuration>
          <crm_config><cluster_property_set id="other">
            <nvpair id="limit" name="batch-limit" value="7"/>
          </cluster_property_set></crm_config>
          <resources><primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/></resources>
          <constraints><rsc_order id="o" first="db" then="web"/></constraints>
        </configuration>
        """);
    cluster.run("apply --add --yes " + file, "apply --add --check " + file);
    assertTrue(cluster.commands().contains("options set batch-limit=7 stonith-enabled=false"));
    assertTrue(cluster.run("constraint list web").contains("db then web"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"constraint delete location-web-node1", "resource create first Dummy"})
  void aFileThatWouldRemoveAnObjectIsRefused(String line) throws Exception {
    Files.writeString(file, line);
    assertEquals(ExitCode.UNSAFE, cluster.answer("apply --add --yes " + file).code());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "on node2 score-attribute=a",
        "--rule 'defined a' score-attribute=",
        "--rule 'defined a' score-attribute=a score=1"
      })
  void aScoreAttributeNeedsARuleAndNoScore(String words) throws Exception {
    assertEquals(ExitCode.USAGE, cluster.answer("constraint add location web " + words).code());
  }
}
