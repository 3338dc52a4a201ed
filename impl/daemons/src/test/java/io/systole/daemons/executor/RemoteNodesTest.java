package io.systole.daemons.executor;

import static io.systole.daemons.executor.HostAndNode.HOUR;
import static io.systole.daemons.executor.HostAndNode.INTERVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.AgentResult;
import io.systole.cib.NodeState;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operations of a connection to a node that joins, and their events. */
class RemoteNodesTest {

  @TempDir private Path folder;

  private HostAndNode nodes;

  @BeforeEach
  void start() throws Exception {
    nodes = new HostAndNode(folder);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void onlyTheStartOfAConnectionReportsClaims() throws Exception {
    assertEquals(Optional.empty(), nodes.connect().child("remote-node"));
    nodes.run("web", "start");
    nodes.orderConnection("monitor");
    assertEquals(Optional.empty(), nodes.events("far").getFirst().child("remote-node"));

    Element claims = nodes.connect().child("remote-node").orElseThrow();

    assertEquals(List.of("web"), claims.children().stream().map(Element::id).toList());
    assertFalse(claims.has(NodeState.FORGOTTEN));
  }

  @Test
  void aStartReportsThatTheNodeHasLostItsJournal() throws Exception {
    Files.writeString(folder.resolve("far/run/remote/journal"), "<damaged\n");
    nodes.restartNode();

    assertTrue(nodes.connect().child("remote-node").orElseThrow().has(NodeState.FORGOTTEN));
  }

  @Test
  void aStartFailsWithoutAFolderForTheJournal() throws Exception {
    Files.writeString(folder.resolve("host/run/executor/remote-far"), "");

    nodes.orderConnection("start");

    Element start = nodes.events("far").getFirst();
    assertEquals("1", start.attribute("rc-code", ""));
    assertTrue(start.attribute("exit-reason", "").startsWith("can't use "), start::toString);
  }

  @Test
  void anUnexpectedExceptionFailsTheStart() {
    nodes.orderConnection("start");

    nodes.connection().connected().completeExceptionally(new IllegalStateException("broken"));
    nodes.host.driver().settle();

    assertEquals(List.of("start 4"), nodes.results("far"));
  }

  @Test
  void theWaitForAPokeIsTheTimeOfTheMonitor() throws Exception {
    nodes.connect();
    CompletableFuture<AgentResult> answer = nodes.connection().delayPokes();
    nodes.orderConnection("monitor");

    nodes.host.driver().pass(Duration.ofSeconds(3));
    answer.complete(PlayedConnection.ok());
    nodes.host.driver().settle();

    assertEquals("3000", nodes.events("far").getFirst().attribute("exec-time", ""));
  }

  @Test
  void theLossOfAResumedConnectionFailsItsMonitorAheadOfTime() throws Exception {
    nodes.connect();
    nodes.orderConnection("monitor", INTERVAL, HOUR);
    nodes.restartHost();
    nodes.join();
    assertEquals(List.of(), nodes.results("far"));

    nodes.lose();
    nodes.host.driver().pass(Duration.ZERO);

    assertEquals(List.of("monitor 4"), nodes.results("far"));
  }

  @Test
  void aCancellationReachesTheNode() throws Exception {
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, "1000");

    nodes.ask(
        Element.of("cancel", "node", "far", "rsc", "web", "operation", "monitor")
            .with("interval", "1000")
            .with("epoch", "1")
            .with("coordinator", "node1"));
    nodes.exchange();

    nodes.far.driver().pass(Duration.ofSeconds(1));
    assertEquals(List.of(), nodes.agents.running());
  }

  @Test
  void aHandOverWaitsForOperationsAndThenLeavesTheNodeAlone() throws Exception {
    nodes.connect();
    nodes.run("db", "monitor", INTERVAL, HOUR);
    nodes.order("web", "start");
    nodes.exchange();
    nodes.orderConnection("migrate_to");
    assertEquals(List.of(), nodes.results("far"));

    nodes.agents.finish();
    nodes.exchange();

    assertEquals(List.of("migrate_to 0"), nodes.results("far"));
    nodes.host.driver().pass(Duration.ofMinutes(1));
    assertEquals(List.of(), nodes.connection().pokes);
    assertFalse(nodes.connection().isLost());
  }
}
