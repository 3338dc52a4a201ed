package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.kernel.AgentName;
import io.systole.protocol.executor.ExecutorState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The executor of a remote node serves a host that does not join. */
class PlainAgentCallHandlerTest {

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
  void theCallsOfAResourceRunInTurnWithTheirParameters() {
    nodes.executor().serveSingleCalls();
    CompletableFuture<AgentResult> start = run("start");
    CompletableFuture<AgentResult> stop = run("stop");
    assertEquals(List.of("web start"), nodes.agents.running());

    assertEquals(ImmutableSortedMap.of("port", "80"), nodes.agents.finish().parameters());

    assertEquals(PlayedConnection.ok(), start.resultNow());
    assertFalse(stop.isDone());
    assertEquals(List.of("web stop"), nodes.agents.running());
  }

  @Test
  void aCallIsRefusedWhileAHostHasJoined() throws Exception {
    nodes.connect();

    assertEquals(OperationStatus.NOT_CONNECTED, run("start").resultNow().status());

    nodes.executor().serveSingleCalls();
    var _ = run("start");
    assertEquals(List.of("web start"), nodes.agents.running());
  }

  @Test
  void aCallBehindAFullQueueFails() {
    for (int i = 0; i <= ExecutorState.MAX_WAITING; i++) {
      assertFalse(run("start").isDone());
    }

    AgentResult refused = run("start").resultNow();

    assertEquals(OperationStatus.ERROR, refused.status());
    assertTrue(refused.reason().startsWith("refused: "), refused::reason);
  }

  /** A reload waits for the agent's meta-data, so its host can go before its agent begins. */
  @Test
  void aCallOfAFormerHostDoesNotBegin() {
    CompletableFuture<AgentResult> reload = run("reload-agent");

    nodes.executor().serveSingleCalls();
    var _ = run("stop");

    assertEquals(List.of("web stop"), nodes.agents.running());
    assertFalse(reload.isDone());
  }

  private CompletableFuture<AgentResult> run(String action) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    AgentCall call =
        AgentCall.of(
            AgentName.ocf("test", "Web"),
            "web",
            action,
            ImmutableSortedMap.of("port", "80"),
            Duration.ofMinutes(1));
    nodes.executor().run(call, () -> {}, result::complete);
    return result;
  }
}
