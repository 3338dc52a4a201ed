package io.systole.setup.nodes;

import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.options;
import static io.systole.admin.Requests.place;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.setup.nodes.FolderCluster.CONF;
import static io.systole.setup.nodes.FolderCluster.THREE;
import static io.systole.setup.nodes.FolderCluster.presence;
import static io.systole.setup.nodes.FolderCluster.refused;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.edit.CibEdit;
import io.systole.node.config.DefaultConfiguration;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each condition of the addition and the removal of a node, alone. */
@Tag("slow")
final class NodeGuardsTest {

  @TempDir private Path folder;

  @Test
  void resourcesStayOffANodeUntilItHasJoined() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    cluster.useStore();
    List<SetupProcedure.Step> steps = cluster.addition(false, false).steps();
    steps.getFirst().action().run();
    assertEquals(
        "-INFINITY", cluster.find("systole-joining-n3").orElseThrow().attribute("score", ""));
    cluster.happensLater(presence(3, true));
    steps.getLast().action().run();
    assertEquals(Optional.empty(), cluster.find("systole-joining-n3"));
    cluster.noted("the store has yet to add n3");
  }

  @Test
  void anInterruptedAdditionGoesOn() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    cluster.apply(constraint("location", "a n1", "id=systole-joining-n3"));
    for (String node : words("n1 n3")) {
      cluster.setUp(node, "shop", THREE);
    }
    cluster.machine("n3").put("/active", "systole.service\n", "rw-------");
    cluster.interfere(presence(3, true));
    assertEquals(
        List.of("cluster: keep", "n1, n2: write", "n3: start", "cluster: wait"),
        titles(cluster.addition(false, false)));
  }

  @Test
  void aMemberIsSetUpAnewWhileAnotherIsDown() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.cutOff("n2");
    cluster.interfere(presence(2, false));
    refused("n2 cannot be reached", () -> cluster.addition(false, false));
    cluster.setUp("n1", "shop", THREE);
    cluster.votes(1, 1);
    assertEquals(
        List.of("cluster: keep", "n3: write", "n1: write", "n3: start", "cluster: wait"),
        titles(cluster.addition(false, false)));
  }

  @ParameterizedTest
  @CsvSource({"n3, corosync.conf, false", "n1, corosync.conf, true", "n3, other.conf, true"})
  void onlySettingsThatFitTheNodeStay(String node, String conf, boolean replaced) throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    String file = DefaultConfiguration.FILE.toString();
    cluster
        .machine("n3")
        .put(
            file,
            "<systole cluster='shop' node='%s'><engine type='corosync' corosync-conf='/etc/corosync/%s'/></systole>"
                .formatted(node, conf),
            "rw-r--r--");
    assertEquals(replaced, cluster.addition(false, false).steps().get(1).details().contains(file));
  }

  @Test
  void theFencerIsAskedAboutANewNode() throws Exception {
    FolderCluster cluster =
        new FolderCluster(folder, "<primitive id='pdu' class='stonith' type='fence_apc'/>");
    cluster.apply(meta("pdu", "target-role=Stopped"));
    cluster.apply(options("stonith-enabled=true"));
    refused("fencer", () -> cluster.addition(false, false));
    cluster.interfere(presence(1, false), presence(2, false));
    assertEquals(List.of(), cluster.addition(false, false).warnings());
  }

  @Test
  void anAdditionWarnsOfAnUnevenSplit() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    for (String node : words("n1 n2")) {
      FolderMachine machine = cluster.machine(node);
      machine.put(
          CONF, machine.text(CONF).replace("two_node: 1", "device {\nmodel: net\n}"), "rw-r--r--");
    }
    cluster.votes(3, 2);
    assertTrue(cluster.addition(false, false).warnings().getFirst().contains("even number"));
  }

  @Test
  void anUncleanNodeStopsBoth() throws Exception {
    FolderCluster cluster =
        new FolderCluster(folder, "<primitive id='pdu' class='stonith' type='fence_apc'/>");
    cluster.apply(options("stonith-enabled=true"));
    cluster.interfere(
        new CibEdit.Modify(
            "status", ShortXml.xml("<node_state id='2' in_ccm='false' crmd='offline'/>"), false));
    refused("n2 is unclean", () -> cluster.addition(false, false));
    refused("n2 is unclean", () -> cluster.removal("n2", false));
    assertEquals(
        List.of("n2 has to be fenced first"),
        Drain.ofServices(CibWithAclUser.of(cluster.root()), "n2").obstacles());
  }

  @Test
  void aWatchdogThatFencesKeepsItsVotes() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.useWatchdog();
    assertEquals(4, cluster.removal("n2", false).steps().size());
    for (String node : words("n1 n2")) {
      cluster.setUp(node, "shop", THREE);
    }
    refused("with 2 nodes the watchdog could no longer fence", () -> cluster.removal("n3", false));
    assertEquals(5, cluster.addition(false, false).steps().size());
  }

  @Test
  void aWatchdogRefusesANodeThatWouldSpoilTheExpectedVotes() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.useWatchdog();
    FolderMachine own = cluster.machine("n1");
    cluster.setUp("n1", "shop", "n1=10.0.0.1,n2=10.0.0.2,n4=10.0.0.4");
    own.put(CONF, own.text(CONF).replace("quorum {", "quorum {\nexpected_votes: 2"), "rw-r--r--");
    refused(
        "with 4 nodes the watchdog could no longer fence", () -> cluster.addition(false, false));
  }

  @Test
  void aRefusedReloadIsReported() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.program("n2", "corosync-cmapctl", "echo 'nodelist.node.0.name (str) = n2'");
    cluster.program("n2", "seq", "echo 1");
    SetupProcedure.Step reload = cluster.addition(false, false).steps().get(2);
    refused("keeps the nodes n2", reload.action()::run);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheStopOfAnOnlineNodeWaitsForTheStore(boolean online) throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.useStore();
    cluster.interfere(presence(2, online));
    SetupProcedure removal = cluster.removal("n2", false);
    if (online) {
      refused("the store may need n2", () -> removal.run(_ -> {}));
    } else {
      removal.run(_ -> {});
      cluster.noted("the store has yet to remove n2");
    }
    assertEquals(online, Files.exists(cluster.machine("n2").file(CONF)));
  }

  @Test
  void aNodeOutsideTheListIsFoundInTheCib() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.interfere(presence(3, false));
    SetupProcedure removal = cluster.removal("N3", false);
    assertEquals("cluster: delete n3 from the CIB", removal.steps().getLast().title());
    assertEquals(List.of("n1, n2: write", "cluster: delete"), titles(removal));
    assertEquals(1, removal.warnings().size());
    cluster.setUp("n3", "shop", "n1=10.0.0.1,n2=10.0.0.2");
    assertTrue(cluster.removal("n3", false).warnings().getFirst().contains("no longer set up"));
  }

  @Test
  void aFenceDeviceDoesNotKeepItsNode() throws Exception {
    SimulatedCluster cluster = running("<primitive id='pdu' class='stonith' type='fence_apc'/>");
    assertEquals(List.of("n1"), ActivePrimitives.places(cluster.state(), "pdu"));
    assertDoesNotThrow(() -> NodeRemoval.checkEmpty(ActivePrimitives.node(cluster.state(), "n1")));
  }

  @ParameterizedTest
  @CsvSource({
    "node_state, online, down, true",
    "node_state, offline, member, true",
    "node_state, offline, down, false",
    "node, online, member, false"
  })
  void aNodeIsDownIfNothingOfItIsExpected(
      String entry, String controller, String expected, boolean up) {
    Executable check =
        () ->
            NodeRemoval.checkDown(
                List.of(Element.of(entry, "crmd", controller, "expected", expected)), "n2");
    if (up) {
      refused("may still run resources", check);
    } else {
      assertDoesNotThrow(check);
    }
  }

  @Test
  void aDrainWaitsForTheStoreUnlessItIsForced() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.useStore();
    Drain drain = new Drain(cluster, "n2", Duration.ZERO);
    cluster.refuses(drain.action(true, false, _ -> {}), "the store may need n2");
    assertEquals("n2", cluster.apply(drain.action(true, true, _ -> {})).result());
    cluster.noted("the store may need n2");
  }

  @Test
  void aDrainIsCheckedAgainAfterItsWaitForTheStore() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.useStore();
    Action<String> drain =
        new Drain(cluster, "n1", Duration.ZERO)
            .action(true, false, _ -> cluster.interfere(presence(2, false)));
    refused("no quorum: 0 of 2 are left", () -> cluster.apply(drain));
    assertFalse(ActivePrimitives.node(cluster.state(), "n1").standby());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDrainFailsIfAServiceDoesNotFollow(boolean banned) throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    Action<?> meanwhile = banned ? place(true, "a", "n2") : meta("a", "is-managed=false");
    Action<String> drain =
        new Drain(cluster, "n1", LIMIT)
            .action(true, false, _ -> assertDoesNotThrow(() -> cluster.apply(meanwhile)));
    refused("a did not move as planned", () -> cluster.apply(drain));
  }

  @Test
  void aWaitGoesOnWhileItsNodeIsUnknown() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "");
    cluster.happensLater(presence(3, true));
    assertTrue(
        ActivePrimitives.node(new Drain(cluster, "n3", LIMIT).await(_ -> true), "n3").online());
  }

  @Test
  void anUndrainFailsOnlyForALossThatItsPlanLacks() throws Exception {
    FolderCluster cluster = new FolderCluster(folder, "<p id='a'/>");
    cluster.apply(place(true, "a", "n2"));
    cluster.apply(NodeActions.set("n2", "standby", true));
    Action<String> undrain = new Drain(cluster, "n2", LIMIT).action(false, false, _ -> {});
    refused(
        "a did not move as planned",
        () ->
            Changes.apply(
                cluster,
                undrain,
                Instant.now(),
                _ -> assertDoesNotThrow(() -> cluster.apply(place(true, "a", "n1")))));
  }

  /** The place and the verb of each step. */
  private static List<String> titles(SetupProcedure procedure) {
    return procedure.steps().stream()
        .map(step -> step.title().replaceFirst("(: \\w+).*", "$1"))
        .toList();
  }
}
