package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.options.ClusterOption;
import io.systole.xml.Element;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which nodes the others may leave to their watchdogs, and which may not join. */
class WatchdogFencingTest {

  @ParameterizedTest
  @CsvSource({
    "3, 30s, 30",
    "3, 45s, 45",
    "3, 29s, none",
    "3, -1, 30",
    "3, 0, none",
    "2, 30s, none",
  })
  void aNodeIsLeftToItsWatchdogWhenTheWaitIsLongEnough(int nodes, String option, String wait) {
    TestCluster cluster = watched(nodes);
    set(cluster, option);
    Optional<Element> device = WatchdogFencing.device(cluster.at(1).state().daemons());
    assertEquals(wait, device.map(found -> parameter(found, "wait")).orElse("none"));
    device.ifPresent(found -> assertEquals("n2", parameter(found, "pcmk_host_list")));
    assertEquals(
        !wait.equals("none"), cluster.cib.options(0).flag(ClusterOption.HAVE_WATCHDOG), "told");
  }

  /** The attributes of a lost node are forgotten, and its watchdog is needed just then. */
  @Test
  void theWatchdogOfALostNodeIsStillKnown() {
    TestCluster cluster = watched(3);
    set(cluster, "30s");
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    assertEquals(
        Optional.of("n2"),
        WatchdogFencing.device(cluster.at(1).state().daemons())
            .map(found -> parameter(found, "pcmk_host_list")));
  }

  @Test
  void aNodeWithoutQuorumLeavesNobodyToAWatchdog() {
    TestCluster cluster = watched(3);
    set(cluster, "30s");
    cluster.fencingSucceeds = false;
    assertEquals(1, cluster.at(1).devices.children("device").size());
    cluster.reachable.remove(node(2));
    cluster.members.remove(node(2));
    cluster.nodes.remove(node(2));
    cluster.crash(3);
    assertEquals(0, cluster.at(1).devices.children("device").size());
  }

  @Test
  void aNodeWithoutAWatchdogDoesNotJoinWhereItIsRelied() {
    TestCluster cluster = new TestCluster(3).start(1, 2);
    cluster.fire(1, Timer.of(Timer.Kind.DEADTIME));
    set(cluster, "30s");
    cluster.restartController(3, 1);
    assertTrue(
        cluster.story.stream()
            .anyMatch(line ->
                line.startsWith("n3 ends: the cluster option fencing-watchdog-timeout is set")),
        cluster.story::toString);
  }

  /** A cluster whose second node has told that its watchdog takes 15 seconds. */
  private static TestCluster watched(int nodes) {
    TestCluster cluster = new TestCluster(nodes);
    int[] all = nodes == 2 ? new int[] {1, 2} : new int[] {1, 2, 3};
    cluster.start(all);
    cluster.happen(
        1,
        new ControllerEvent.AttributeChanged(
            node(2), WatchdogFencing.ATTRIBUTE, Optional.of("15s")));
    return cluster;
  }

  private static void set(TestCluster cluster, String value) {
    ControllerTest.change(
        cluster,
        "crm_config",
        Element.of("cluster_property_set", "id", "cib-bootstrap-options")
            .plus(
                Element.of(
                    "nvpair", "id", "wait", "name", "stonith-watchdog-timeout", "value", value)));
  }

  private static String parameter(Element device, String name) {
    return device.children("param").stream()
        .filter(param -> param.attribute("name", "").equals(name))
        .map(param -> param.attribute("value", ""))
        .findFirst()
        .orElse("");
  }
}
