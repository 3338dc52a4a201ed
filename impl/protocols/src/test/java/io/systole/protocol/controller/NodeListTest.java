package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.leadership.LeadershipRefusal;
import io.systole.protocol.leadership.NodeList;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** The engine's list of nodes changes while the controllers run. */
class NodeListTest {

  private static final ControllerEvent FIRST_AND_FOURTH =
      new ControllerEvent.NodesListed(
          new NodeList(ImmutableSortedMap.of(node(1), "1", node(4), "2"), false, Duration.ZERO));

  private static String counted(TestCluster cluster) {
    return cluster.at(1).state().leadership().listed().orElseThrow().nodes().toString();
  }

  @Test
  void theViewDecidesWhenAddedAndRemovedNodesCount() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.crash(2);
    cluster.happen(1, FIRST_AND_FOURTH);
    assertEquals("{n1=1, n3=3}", counted(cluster));
    cluster.crash(3);
    cluster.reachable.add(node(4));
    cluster.formView();
    cluster.happen(1, FIRST_AND_FOURTH);
    assertEquals("{n1=1, n4=2}", counted(cluster));
  }

  @Test
  void aChangedListOpensOneRound() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.crash(2);
    Epoch before = cluster.at(1).state().seen();
    cluster.happen(3, FIRST_AND_FOURTH);
    assertTrue(cluster.at(1).state().seen().compareTo(before) > 0);
    assertEquals(Optional.of(LeadershipRefusal.SAME_NODES), cluster.at(3).happen(FIRST_AND_FOURTH));
  }

  @Test
  void aLongerResetTimeIsAnnouncedAndAShorterOneIsNot() {
    TestCluster cluster = new TestCluster(1).start(1);
    ImmutableSortedMap<NodeName, String> nodes = ImmutableSortedMap.of(node(1), "1");
    Controller watched =
        new Controller(new ControllerConstants(node(1), nodes, "uuid", Duration.ofSeconds(15)));
    LongFunction<ControllerEvent> listed =
        seconds ->
            new ControllerEvent.NodesListed(
                new NodeList(nodes, false, Duration.ofSeconds(seconds)));
    var longer = watched.step(cluster.at(1).state(), listed.apply(50));
    assertTrue(
        longer
            .effects()
            .contains(
                new ControllerEffect.UpdateAttribute(
                    node(1), "watchdog-reset-time", Optional.of("50s"))));
    assertEquals(
        Optional.of(LeadershipRefusal.SAME_NODES),
        watched.step(longer.state(), listed.apply(40)).refusal());
  }
}
