package io.systole.setup.nodes;

import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.setup.nodes.FolderCluster.CONF;
import static io.systole.setup.nodes.FolderCluster.THREE;
import static io.systole.setup.nodes.FolderCluster.refused;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.Requests;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.cib.configuration.TemporaryChanges;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes are drained, added and removed. */
final class NodeCommandsTest {

  @TempDir private Path folder;

  @Test
  void anUnsafeDrainNeedsForce() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    new Drain(cluster, "n1", LIMIT).setForSession(true, false);
    assertEquals(List.of("stop a n1", "start a n2"), cluster.operations());
    Drain last = new Drain(cluster, "n2", LIMIT);
    List<Drain.Outlook> shown = new ArrayList<>();
    cluster.refuses(
        last.action(true, false, shown::add), "n2 must not go down now: a would run nowhere");
    assertEquals(1, shown.size());
    cluster.apply(last.action(true, true, _ -> {}));
    cluster.apply(last.action(false, false, _ -> {}));
    assertEquals(List.of("n2"), ActivePrimitives.places(cluster.state(), "a"));
  }

  @ParameterizedTest
  @CsvSource({"''", "standby=off", "standby=true"})
  void theStandbyOfASessionBelongsToItsCommand(String before) throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    cluster.apply(Requests.attributes("n1", before));
    Drain drain = new Drain(cluster, "n1", LIMIT);
    // A CIB manager of 0.2.0 keeps the standby of a killed command.
    drain.setForSession(true, false);
    drain.setForSession(true, false);
    assertEquals(List.of("n2"), ActivePrimitives.places(cluster.state(), "a"));
    assertEquals(1, TemporaryChanges.byCommand(cluster.root()).size());
    drain.setForSession(false, false);
    assertEquals(Set.of(), TemporaryChanges.ids(cluster.root()));
    cluster.exports("+node attribute n1 standby=false");
  }

  @Test
  void anUpdateLeavesAStandbyThatWasSetMeanwhile() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    Drain drain = new Drain(cluster, "n1", LIMIT);
    drain.setForSession(true, false);
    cluster.apply(NodeActions.set("n1", NodeActions.STANDBY, true));
    drain.setForSession(false, false);
    assertEquals(Set.of(), TemporaryChanges.ids(cluster.root()));
    cluster.exports("+node attribute n1 standby=true");
  }

  @Test
  void theEndOfAStandbyRemovesTransientValues() throws Exception {
    SimulatedCluster cluster = running("<p id='a'/>");
    cluster.cib().setTransient("n2", "standby", Optional.of("on"));
    cluster.cib().setTransient("n2", "fencing-hold", Optional.of("1"));
    assertEquals("n2", cluster.apply(NodeActions.set("N2", "standby", true)).result());
    assertFalse(CibFragments.isSetUntilReboot(cluster.root(), "2", "standby"));
    assertTrue(CibFragments.isSetUntilReboot(cluster.root(), "2", "fencing-hold"));
    cluster.apply(NodeActions.set("n2", "standby", false));
    assertFalse(CibFragments.isSetUntilReboot(cluster.root(), "2", "fencing-hold"));
    assertEquals(
        "Move a from n1 to n2",
        cluster.preview(NodeActions.asIfStopping("n1")).plan().caused().getFirst().text());
    assertEquals(
        "n1", Changes.preview(cluster, NodeActions.asIfStopping("N1"), Instant.now()).result());
    assertThrows(IllegalStateException.class, () -> cluster.apply(NodeActions.asIfStopping("n1")));
  }

  @ParameterizedTest
  @CsvSource({"n1, false, false", "n3, false, true", "n1, true, true"})
  void aNewNodeInterruptsNothing(String preferred, boolean asked, boolean standby)
      throws Exception {
    FolderCluster cluster =
        new FolderCluster(
            folder,
            "<p id='a'/>",
            constraints("<rsc_location rsc='a' node='" + preferred + "' score='9'/>"));
    cluster.happensLater(FolderCluster.presence(3, true));
    List<String> titles = new ArrayList<>();
    cluster.addition(asked, false).run(step -> titles.add(step.title()));
    assertEquals(asked, titles.getLast().contains("put it in standby"));
    for (String node : words("n1 n2 n3")) {
      assertTrue(cluster.machine(node).text(CONF).contains("name: n3"));
    }
    assertTrue(
        cluster
            .machine("n3")
            .text("/calls")
            .contains("start corosync.service\nstart --no-block systole.service"));
    assertEquals(standby, ActivePrimitives.node(cluster.state(), "n3").standby());
    assertEquals(standby && !asked, cluster.notices().contains("would interrupt a"));
    assertEquals(List.of(), cluster.operations());
    assertEquals(List.of(), cluster.addition(asked, false).steps());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          only root
          has 0 votes, and needs 1
          needs 2 votes
          reports no votes
          a remote or former node
          addition of n4 is not finished
          n2 cannot be reached
          n3 cannot be reached
          outside this cluster
          another cluster
          differ in
          lacks the unit
          would find a twice
          """)
  void anAdditionIsRefused(String reason) throws Exception {
    FolderCluster cluster =
        new FolderCluster(folder, "<primitive id='a' class='systemd' type='nginx'/>");
    switch (reason) {
      case "only root" -> cluster.program("n1", "id", "echo 1");
      case "has 0 votes, and needs 1" -> cluster.votes(0, 1);
      case "needs 2 votes" -> cluster.votes(1, 1);
      case "reports no votes" -> cluster.program("n1", "corosync-quorumtool", "false");
      case "a remote or former node" -> cluster.interfere(FolderCluster.presence(3, false));
      case "addition of n4 is not finished" ->
          cluster.apply(constraint("location", "a n1", "id=systole-joining-n4"));
      case "outside this cluster" ->
          cluster.machine("n3").put("/active", "systole.service\n", "rw-------");
      case "another cluster" -> cluster.setUp("n3", "other", THREE);
      case "differ in" -> cluster.setUp("n2", "other", THREE);
      case "lacks the unit" ->
          cluster.machine("n3").put("/missing", "systole.service\n", "rw-------");
      case "would find a twice" ->
          cluster.program("n3", "systemctl", "[ $1 = cat ] || [ $3 = nginx ]");
      default -> cluster.cutOff(words(reason).getFirst());
    }
    refused(reason, () -> cluster.addition(false, false));
  }

  @Test
  void aRemovedNodeLeavesNothingBehind() throws Exception {
    FolderCluster cluster =
        new FolderCluster(
            folder,
            "<p id='a'><params peer='n2'/></p>",
            constraints("<rsc_location id='l' rsc='a' node='n2' score='-1'/>"));
    cluster.happensLater(FolderCluster.presence(2, false));
    SetupProcedure removal = cluster.removal("N2", false);
    assertEquals(List.of("peer of a still names n2"), removal.warnings());
    assertEquals(
        List.of("- rsc_location l", "- node 2", "- node_state 2"),
        removal.steps().getLast().details());
    refused(
        "may still run resources",
        () -> new SetupProcedure(removal.steps().reverse(), removal.warnings()).run(_ -> {}));
    removal.run(_ -> {});
    assertEquals(List.of("n1"), CibFragments.nodeNames(cluster.root()));
    assertFalse(cluster.machine("n1").text(CONF).contains("name: n2"));
    assertFalse(Files.exists(cluster.machine("n2").file(CONF)));
    assertTrue(cluster.machine("n2").text("/calls").contains("disable --now systole"));
  }

  @Test
  void anUnsafeRemovalIsRefused() throws Exception {
    FolderCluster cluster =
        new FolderCluster(
            folder,
            "<p id='a'/><p id='b'/><p id='far' provider='pacemaker' type='remote'><meta target-role='Stopped'/></p>");
    refused("is this node", () -> cluster.removal("n1", false));
    refused("no node 'n9'", () -> cluster.removal("n9", false));
    refused("a remote node", () -> cluster.removal("far", false));
    refused("still runs b", () -> cluster.removal("n2", false));
    cluster.apply(delete("b"));
    cluster.votes(2, 2);
    refused("without n2 the cluster has 1 votes", () -> cluster.removal("n2", false));
    cluster.cutOff("n2");
    refused("cannot be reached", () -> cluster.removal("n2", false));
    cluster.votes(1, 2);
    refused("the cluster has 1 votes", () -> cluster.removal("n2", false));
  }

  @Test
  void offlineMachinesMayBeMissing() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.setUp("n1", "shop", THREE);
    cluster.cutOff("n2");
    refused("n2 cannot be reached", () -> cluster.removal("n3", true));
    cluster.interfere(FolderCluster.presence(2, false));
    refused("--skip-offline", () -> cluster.removal("n3", false));
    assertTrue(
        cluster
            .removal("n3", true)
            .warnings()
            .getFirst()
            .contains("n2 keeps the old corosync.conf"));
    cluster.setUp("n3", "other", THREE);
    assertTrue(cluster.removal("n3", true).warnings().getFirst().contains("no longer set up"));
    assertEquals(5, cluster.addition(false, true).steps().size());
    cluster.cutOff("n3");
    assertTrue(
        cluster.removal("n3", true).warnings().getFirst().contains("keeps the cluster's keys"));
  }
}
