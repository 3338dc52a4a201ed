package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection of a healthy remote node is moved to a host that cannot reach it. */
class ConnectionMoveTest {

  private static final NodeName R1 = new NodeName("r1");
  private static final Duration A_WHILE = Duration.ofMinutes(4);

  private final Simulation run =
      new Simulation(SimulationOptions.of(2).with(Theme.REMOTE_NODES).quiet());
  private final World world = run.cluster().world();
  private final RemoteNode remote = Objects.requireNonNull(run.cluster().remotes().get(R1));
  private NodeName source = R1;
  private List<NodeName> others = List.of();

  @BeforeEach
  void comeToRest() {
    run.boot();
    run.runFor(Duration.ofMinutes(1));
    run.converge(A_WHILE);
    assertTrue(world.isRunning(R1, "server"));
    source = remote.host();
    others = run.nodes().keySet().stream().filter(node -> !node.equals(source)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "10min"})
  void theOldHostConnectsAgainAndNothingIsFencedOrRestarted(String interval) {
    Element pair =
        Element.of("nvpair", "id", "wait", "name", "reconnect_interval", "value", interval);
    Element set = Element.of("instance_attributes", "id", "r1-set").plus(pair);
    change(new CibEdit.Modify("resources", Element.of("primitive", "id", "r1").plus(set), true));
    run.runFor(A_WHILE);
    assertEquals(source, remote.host());
    ask(Element.of("update", "node", "r1", "name", "link", "value", "1"));
    Integer starts = world.startsByResource().get("server");
    int fencings = world.fencings();
    others.forEach(remote::block);

    prefer(others.getFirst(), "INFINITY");
    prefer(others.getLast(), "50");
    run.runFor(A_WHILE);

    assertEquals(fencings, world.fencings());
    assertEquals(starts, world.startsByResource().get("server"));
    assertTrue(ask(Element.of("attributes")).toString().contains("link"));
    assertMonitored();
  }

  @Test
  void aThirdHostConnectsIfTheOldOneIsBanned() {
    Integer starts = world.startsByResource().get("server");
    int fencings = world.fencings();
    remote.block(others.getFirst());

    prefer(others.getFirst(), "1");
    prefer(source, "-INFINITY");
    run.runFor(Duration.ofSeconds(100));

    assertEquals(others.getLast(), remote.host());
    assertEquals(fencings, world.fencings());
    assertEquals(starts, world.startsByResource().get("server"));
    assertMonitored();
  }

  @Test
  void aNodeThatTheOldHostCannotReachEitherIsFenced() {
    int fencings = world.fencings();
    run.nodes().keySet().forEach(remote::block);

    prefer(others.getFirst(), "INFINITY");
    run.runFor(A_WHILE);

    assertEquals(fencings + 1, world.fencings());
    assertTrue(world.isRunning("server"));
  }

  private void assertMonitored() {
    world.stopped(R1, "server");
    run.runFor(Duration.ofMinutes(1));
    assertTrue(world.isRunning(R1, "server"));
  }

  private void prefer(NodeName host, String score) {
    change(
        new CibEdit.Create(
            "constraints",
            Element.of(
                "rsc_location",
                "id",
                "on-" + host,
                "rsc",
                "r1",
                "node",
                host.value(),
                "score",
                score)));
  }

  private void change(CibEdit edit) {
    var answer = run.chaos().client().send(run.node("n1"), edit);
    run.runFor(Duration.ofSeconds(1));
    assertTrue(answer.isDone() && !answer.isCompletedExceptionally(), answer::toString);
  }

  private Element ask(Element request) {
    var answer = run.node("n1").connect(Role.ATTRIBUTES).orElseThrow().requestAsync(request);
    run.runFor(Duration.ofSeconds(1));
    return answer.resultNow();
  }
}
