package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceRetriesTest {

  private static final Timer RETRY = new Timer(Timer.Kind.DEVICE_RETRY, "power");

  private final TestCluster cluster = new TestCluster(3);

  /** The scheduler starts the resource on n2 unless it has a result or a fail count there. */
  private void startWith(String resourceClass) {
    Element start =
        operation(1, "power", "start", 2)
            .withoutChildren(child -> child.is("primitive"))
            .plus(Element.of("primitive", "id", "power", "class", resourceClass));
    cluster.executorsAnswer = false;
    cluster.scheduler =
        cib ->
            cib.descendants()
                    .anyMatch(e ->
                        e.attribute("name", "").startsWith("fail-count-")
                            || e.attribute("rc-code", "").equals("0"))
                ? graph()
                : graph(start);
    cluster.start(1, 2, 3);
  }

  private void endStart(int rc) {
    TestCluster.Node host = cluster.at(2);
    cluster.finish(host, (ControllerEffect.Execute) host.heldBack.removeFirst(), rc);
    cluster.run();
  }

  @Test
  void aFailedStartOfADeviceIsRepeatedAtGrowingIntervals() {
    startWith("stonith");
    List<Long> pauses = new ArrayList<>();
    for (int attempt = 0; attempt < 6; attempt++) {
      endStart(1);
      assertTrue(cluster.at(2).heldBack.isEmpty());
      pauses.add(cluster.at(1).timers.getOrDefault(RETRY, Duration.ZERO).toSeconds());
      cluster.fire(1, RETRY);
    }
    assertEquals("[15, 30, 60, 120, 240, 300]", pauses.toString());
    endStart(0);
    assertFalse(cluster.at(1).timers.containsKey(RETRY));
    assertFalse(
        cluster
            .at(1)
            .state()
            .status()
            .attributes()
            .orElseThrow()
            .getOrDefault(node(1), ImmutableSortedMap.of())
            .containsKey("#start-retries-power"));
  }

  @Test
  void theNextDcTakesTheRetryOver() {
    startWith("stonith");
    endStart(1);
    cluster.crash(1);
    assertTrue(cluster.dc().timers.containsKey(RETRY));
  }

  @Test
  void otherResourcesWaitForACleanUp() {
    startWith("ocf");
    endStart(1);
    assertFalse(cluster.at(1).timers.containsKey(RETRY));
  }
}
