package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.file.CommandFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The files of {@code docs/recipes} on a cluster in a file. Its agents take any parameter that a
 * recipe names; the trials in the lab have the real ones.
 */
final class RecipesTest {

  private static final Path RECIPES = Path.of("../../docs/recipes");
  private static final ImmutableList<String> ACTIONS = ImmutableList.of("+promote", "+migrate_to");

  @TempDir private Path folder;
  private FileCommands cluster;

  static List<String> recipes() throws IOException {
    try (Stream<Path> files = Files.list(RECIPES)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".sh"))
          .map(name -> name.replace(".sh", ""))
          .sorted()
          .toList();
    }
  }

  @BeforeEach
  void aClusterAfterTheInstallation() throws Exception {
    cluster = new FileCommands(folder);
    cluster.run(
        "options set --resource-defaults resource-stickiness=100",
        "resource create power-node1 stonith:fence_ipmilan pcmk_host_list=node1 ip=192.0.2.21",
        "resource create power-node2 stonith:fence_ipmilan pcmk_host_list=node2 ip=192.0.2.22");
    cluster.settle();
  }

  @ParameterizedTest
  @MethodSource("recipes")
  void aRecipeIsValidAndLeavesTheFenceDevicesAlone(String recipe) throws Exception {
    List<String> before = cluster.commands();
    apply(recipe);
    assertTrue(cluster.commands().containsAll(before));
    assertTrue(cluster.commands().size() > before.size());
    String findings = cluster.run("verify " + cluster.file());
    assertFalse(findings.contains("warning:"), findings);
    cluster.run("apply --add --check " + file(recipe));
    assertTrue(
        Files.readString(RECIPES.resolve(recipe + ".md")).contains("--add " + recipe + ".sh"));
  }

  @Test
  void theProxyLeavesANodeWithoutTheGatewayOnlyForOneThatHasIt() throws Exception {
    apply("haproxy");
    attribute("pingd", 0, 1000);
    assertInOrder(act(), "proxy-address start on node2", "proxy-server start on node2");
    attribute("pingd", 0, 0);
    assertEquals(List.of(), act());
    attribute("pingd", 1000, 0);
    assertInOrder(
        act(),
        "proxy-server stop on node2",
        "proxy-address stop on node2",
        "proxy-address start on node1",
        "proxy-server start on node1");
    attribute("pingd", 1000, 1000);
    assertEquals(List.of(), act());
  }

  @Test
  void theAddressOfPostgreSqlStaysUntilTheDemotionAndFollowsThePromotion() throws Exception {
    apply("postgresql");
    assertFalse(act().toString().contains("db-address start"));
    attribute("master-db", 1000, 100);
    assertInOrder(act(), "db promote on node1", "db-address start on node1");
    attribute("master-db", -1, 1000);
    List<String> actions = act();
    assertInOrder(
        actions, "db demote on node1", "db-address stop on node1", "db-address start on node2");
    assertInOrder(actions, "db promote on node2", "db-address start on node2");
  }

  @Test
  void theAddressOfPatroniFollowsTheLeaderAndStaysWithoutOne() throws Exception {
    apply("patroni");
    attribute("db-leader", 0, 1);
    assertInOrder(act(), "db-address start on node2");
    attribute("db-leader", 0, 0);
    assertEquals(List.of(), act());
    attribute("db-leader", 1, 0);
    assertEquals(List.of("db-address stop on node2", "db-address start on node1"), act());
  }

  @Test
  void theAddressOfGaleraWaitsForTheFirstServerAndIgnoresTheNext() throws Exception {
    apply("galera");
    assertFalse(act().toString().contains("db-address start"));
    attribute("master-db", -1, 100);
    assertInOrder(act(), "db promote on node2", "db-address start on node2");
    attribute("master-db", 100, 100);
    assertEquals(List.of("db promote on node1"), act());
  }

  @Test
  void theAddressOfNfsGoesFirstAndComesLastAroundTheChangeOfThePrimary() throws Exception {
    apply("nfs");
    attribute("master-nfs-disk", 1000, 100);
    assertInOrder(act(), "nfs-disk promote on node1", "nfs-volume start on node1");
    attribute("master-nfs-disk", -1, 1000);
    assertInOrder(
        act(),
        "nfs-address stop on node1",
        "nfs-export stop on node1",
        "nfs-clients stop on node1",
        "nfs-files stop on node1",
        "nfs-volume stop on node1",
        "nfs-disk demote on node1",
        "nfs-disk promote on node2",
        "nfs-volume start on node2",
        "nfs-export start on node2",
        "nfs-address start on node2");
  }

  @Test
  void aNodeLeavesGfs2InOrderAndTheOtherKeepsItMounted() throws Exception {
    apply("gfs2");
    assertFalse(act().toString().contains("shared-"));
    cluster.run("resource start shared-clone");
    assertInOrder(act(), "shared-volume start on node1", "shared-files start on node1");
    cluster.run("node standby node2");
    assertEquals(
        List.of(
            "shared-files stop on node2",
            "shared-volume stop on node2",
            "lvmlockd stop on node2",
            "dlm stop on node2"),
        act());
  }

  @Test
  void theGuestMigratesAndDoesNotBootAgain() throws Exception {
    apply("virtual-machine");
    assertEquals(List.of("counter start on node1"), act());
    cluster.run("node standby node1");
    assertEquals(
        List.of(
            "counter migrate_to on node1",
            "counter migrate_from on node2",
            "counter stop on node1"),
        act());
  }

  /** A copy with an agent in the place of each unit, since this machine may have no systemd. */
  private Path file(String recipe) throws IOException {
    String text = Files.readString(RECIPES.resolve(recipe + ".sh"));
    return Files.writeString(folder.resolve(recipe), text.replace(" systemd:", " ocf:units:"));
  }

  private void apply(String recipe) throws Exception {
    Map<String, Set<String>> agents = new TreeMap<>();
    for (CommandFile.Line line : CommandFile.parse(Files.readString(file(recipe)))) {
      List<String> words = line.words();
      if (words.contains("create") && words.get(4).startsWith("ocf:")) {
        words.stream()
            .takeWhile(word -> !word.startsWith("--"))
            .filter(word -> word.contains("="))
            .map(word -> word.substring(0, word.indexOf('=')))
            .forEach(agents.computeIfAbsent(words.get(4), _ -> new TreeSet<>(ACTIONS))::add);
      }
    }
    for (Map.Entry<String, Set<String>> agent : agents.entrySet()) {
      cluster.addAgent(
          agent.getKey().replace("ocf:", "ocf/resource.d/").replace(':', '/'),
          String.join(" ", agent.getValue()));
    }
    cluster.run("apply --add --yes " + file(recipe));
  }

  private void attribute(String name, int onNode1, int onNode2) throws Exception {
    cluster.run(
        "node attribute node1 " + name + "=" + onNode1,
        "node attribute node2 " + name + "=" + onNode2);
  }

  /** Runs the next transition. Returns its actions in their order, without those that only look. */
  private List<String> act() throws Exception {
    List<String> actions = new ArrayList<>();
    for (String line :
        cluster.run("simulate -S --in-place -x " + cluster.file()).lines().toList()) {
      if (line.matches(
          ".*Resource action: +(?!power)\\S+ +(start|stop|\\w+mote|migrate_\\w+) .*")) {
        List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(line);
        actions.add(String.join(" ", words.subList(3, words.size())).replaceFirst(":\\d", ""));
      }
    }
    return actions;
  }

  private static void assertInOrder(List<String> actions, String... expected) {
    assertEquals(
        List.of(expected),
        actions.stream().filter(List.of(expected)::contains).toList(),
        actions::toString);
  }
}
