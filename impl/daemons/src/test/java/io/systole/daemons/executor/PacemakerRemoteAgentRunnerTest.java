package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.daemons.runtime.ManualNode;
import io.systole.kernel.AgentName;
import io.systole.testing.roles.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a monitor enters a queue of a remote node that is not known to be empty. */
class PacemakerRemoteAgentRunnerTest {

  private static final Optional<AgentResult> OK = Optional.of(PlayedConnection.ok());

  @TempDir private Path folder;

  private ManualNode node;
  private PlayedConnection connection;
  private PacemakerRemoteAgentRunner agents;

  @BeforeEach
  void connect() throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(1));
    connection = new PlayedConnection(new PlayedAgents(node));
    agents = new PacemakerRemoteAgentRunner(connection, node);
  }

  @Test
  void aMonitorMayWaitAndItsReturnFreesTheQueue() {
    CompletableFuture<AgentResult> monitor = start("monitor");
    assertEquals("monitor PT1H", answer(OK));
    assertTrue(monitor.resultNow().isOk());

    var _ = start("stop");

    assertEquals("stop PT0S", answer(OK));
  }

  @ParameterizedTest
  @CsvSource({"1000, DONE", "1001, CANCELLED"})
  void aChangeFollowsAProbeThatHasWaitedForASecondAtMost(int millis, OperationStatus status) {
    CompletableFuture<AgentResult> stop = start("stop");
    node.driver().pass(Duration.ofMillis(millis));

    assertEquals("monitor PT1H", answer(OK));
    connection.calls.forEach(call -> call.result().complete(OK));

    assertEquals(status, stop.resultNow().status());
  }

  @Test
  void aProbeWithoutAResultIsATimeoutAndLeavesTheQueueUnknown() {
    CompletableFuture<AgentResult> stop = start("stop");
    assertEquals("monitor PT1H", answer(Optional.empty()));
    assertEquals(OperationStatus.TIMEOUT, stop.resultNow().status());

    var _ = start("stop");

    assertEquals("monitor PT1H", answer(OK));
  }

  @Test
  void noChangeFollowsAProbeWithoutAConnection() {
    connection.close();

    assertEquals(OperationStatus.NOT_CONNECTED, start("stop").resultNow().status());
    assertEquals(1, connection.calls.size());
  }

  private CompletableFuture<AgentResult> start(String action) {
    AgentName agent = AgentName.ocf("test", "Web");
    return agents
        .start(AgentCall.of(agent, "web", action, ImmutableSortedMap.of(), Duration.ofMinutes(1)))
        .result();
  }

  /** Ends the next call, and returns its action and the time for which it could wait. */
  private String answer(Optional<AgentResult> result) {
    PlayedConnection.Call next = connection.calls.remove();
    next.result().complete(result);
    return next.call().action() + " " + next.queued();
  }
}
