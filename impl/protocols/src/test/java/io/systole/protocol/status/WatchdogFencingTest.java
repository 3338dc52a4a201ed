package io.systole.protocol.status;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.options.ClusterOption;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.ControllerTest;
import io.systole.protocol.controller.TestCluster;
import io.systole.protocol.controller.Timer;
import io.systole.protocol.watchdog.WatchdogRefusal;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which nodes the others may leave to their watchdogs, and which may not join. */
class WatchdogFencingTest {

  @ParameterizedTest
  @CsvSource({
    "30s, 39s, 39, true",
    "45s, 39s, 45, true",
    "-1, 39s, 39, true",
    "29s, 39s, watchdog-timeout, false",
    "0, 39s, no-watchdog, false",
    "30s, , old-target, true",
  })
  void theWaitIsTheOptionOrTheResetTime(
      String option, @Nullable String resetTime, String expected, boolean haveWatchdog) {
    TestCluster cluster = watched(3);
    report(cluster, WatchdogAttributes.RESET_TIME, Optional.ofNullable(resetTime));
    set(cluster, option);
    assertEquals(expected, waitOrRefusal(cluster));
    assertEquals(haveWatchdog, cluster.cib.options(0).flag(ClusterOption.HAVE_WATCHDOG));
  }

  @Test
  void aNodeThatMayStartResourcesWithoutQuorumIsRefused() {
    TestCluster cluster = watched(3);
    set(cluster, "30s");
    set(cluster, "no-quorum-policy", "ignore");
    assertEquals("quorum-ignored", waitOrRefusal(cluster));
  }

  /**
   * The fencer refuses by the engine's votes. The scheduler has to manage resources all the same.
   */
  @Test
  void twoNodesHaveTheirWatchdogsRecorded() {
    TestCluster cluster = watched(2);
    set(cluster, "30s");
    assertTrue(cluster.cib.options(0).flag(ClusterOption.HAVE_WATCHDOG));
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
        WatchdogAttributes.targets(cluster.at(1).state().status(), true)
            .device()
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

  /** A cluster whose second node has reported that its watchdog takes 15 seconds. */
  private static TestCluster watched(int nodes) {
    TestCluster cluster = new TestCluster(nodes);
    int[] all = nodes == 2 ? new int[] {1, 2} : new int[] {1, 2, 3};
    cluster.start(all);
    report(cluster, WatchdogAttributes.RESET_TIME, Optional.of("39s"));
    report(cluster, WatchdogAttributes.ATTRIBUTE, Optional.of("15s"));
    return cluster;
  }

  private static void report(TestCluster cluster, String name, Optional<String> value) {
    cluster.happen(1, new ControllerEvent.AttributeChanged(node(2), name, value));
  }

  private static String waitOrRefusal(TestCluster cluster) {
    WatchdogTargets targets = WatchdogAttributes.targets(cluster.at(1).state().status(), true);
    long wait = targets.waits().getOrDefault(node(2), Duration.ZERO).toSeconds();
    return targets.refusal(node(2)).map(WatchdogRefusal::id).orElse(Long.toString(wait));
  }

  private static void set(TestCluster cluster, String value) {
    set(cluster, "stonith-watchdog-timeout", value);
  }

  private static void set(TestCluster cluster, String name, String value) {
    ControllerTest.change(
        cluster,
        "crm_config",
        Element.of("cluster_property_set", "id", "cib-bootstrap-options")
            .plus(Element.of("nvpair", "id", name, "name", name, "value", value)));
  }

  private static String parameter(Element device, String name) {
    return device.children("param").stream()
        .filter(param -> param.attribute("name", "").equals(name))
        .map(param -> param.attribute("value", ""))
        .findFirst()
        .orElse("");
  }
}
