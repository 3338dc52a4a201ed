package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.PlayedRequest;
import io.systole.kernel.AgentName;
import io.systole.remote.Handshake;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sockets of the daemon of a remote node, and its services beside the executor. */
class RemoteListenerTest {

  private final List<AutoCloseable> open = new ArrayList<>();

  /** The thread that accepts connections. */
  private final CompletableFuture<Thread> listener = new CompletableFuture<>();

  private final ServerSocket server =
      new ServerSocket(0, 16, InetAddress.getLoopbackAddress()) {
        @Override
        public Socket accept() throws IOException {
          listener.complete(Thread.currentThread());
          return super.accept();
        }
      };
  private final RemoteExecutorRole role = new RemoteExecutorRole(() -> {}, (_, _, _) -> server);

  @TempDir private Path folder;

  private ManualNode node;
  private PlayedAgents agents;
  private Handshake key;

  RemoteListenerTest() throws IOException {}

  @BeforeEach
  void configure() throws Exception {
    key = PlayedRemoteNode.key(folder.resolve("key"), "right");
    node =
        new ManualNode(
            folder,
            "<engine type='remote' address='127.0.0.1' port='%d'/>".formatted(server.getLocalPort())
                + "<remote-nodes key-file='key'/>");
    agents = new PlayedAgents(node);
  }

  @AfterEach
  void stop() throws Exception {
    role.stop();
    server.close();
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @Test
  void aStopEndsTheListenerInOrder() throws Exception {
    role.start(agents.context());

    role.stop();

    assertTrue(server.isClosed());
    assertTrue(Timeouts.await(listener).join(Timeouts.HANG));
    assertEquals(List.of(), node.logged("FATAL"));
  }

  @Test
  void aListenerThatFailsIsFatal() throws Exception {
    server.setSoTimeout(1);

    role.start(agents.context());

    assertTrue(Timeouts.await(listener).join(Timeouts.HANG));
    assertEquals(1, node.logged("FATAL java.net.SocketTimeoutException").size());
  }

  @Test
  void aConnectionIsClosedIfTheKeyHasGone() throws Exception {
    role.start(agents.context());
    Files.delete(folder.resolve("key"));

    assertEquals(-1, dial().getInputStream().read());
  }

  @Test
  void aSilentConnectionIsClosedAfterItsTime() throws Exception {
    role.start(agents.context());
    Socket silent = dial();

    // No event shows that the reader has set its timer.
    var _ =
        Timeouts.until(
            () -> {
              node.driver().pass(RemoteExecutorConnection.PATIENCE);
              return node.logged("is refused");
            },
            lines -> !lines.isEmpty());

    assertEquals(-1, silent.getInputStream().read());
  }

  @Test
  void theOldestSilentConnectionGivesWayAndTheHolderStays() throws Exception {
    role.start(agents.context());
    RemoteExecutorConnection holder = holder();
    Socket oldest = dial();

    for (int i = 0; i < 8; i++) {
      Socket _ = dial();
    }

    assertEquals(-1, oldest.getInputStream().read());
    awaitPoke(holder);
  }

  @Test
  void aCommandPausesTheTimeoutUntilItDisconnects() throws Exception {
    role.start(agents.context());
    RemoteExecutorConnection holder = holder();
    RemoteExecutorConnection.Operation start =
        new RemoteExecutorConnection.Operation(
            "web", AgentName.ocf("test", "Web"), "start", Element.of("attributes"), Timeouts.HANG);
    var _ = aside(() -> holder.execute(start));
    node.driver().until(() -> !agents.running().isEmpty());

    PlayedRequest pause = node.ask(role, Element.of(OperationTimeoutPauses.REQUEST, "rsc", "web"));
    node.driver().pass(Duration.ofSeconds(2));
    role.closed(pause);
    node.driver().pass(Duration.ofSeconds(3));

    assertEquals(Element.of("timeout-paused", "operation", "start"), pause.answer());
    assertEquals(Duration.ofSeconds(2), agents.paused());
  }

  @Test
  void aLongLogIsRotated() throws Exception {
    Path log = Files.createDirectories(node.configuration().log()).resolve("remote.log");
    Files.write(log, new byte[11 << 20]);
    role.start(agents.context());

    node.driver().pass(Duration.ofMinutes(1));

    long _ = Timeouts.until(() -> Files.size(log), size -> size == 0);
    assertEquals(11 << 20, Files.size(log.resolveSibling("remote.log.1")));
  }

  private Socket dial() throws IOException {
    Socket socket = new Socket(server.getInetAddress(), server.getLocalPort());
    socket.setSoTimeout((int) Timeouts.HANG.toMillis());
    open.add(socket);
    return socket;
  }

  private RemoteExecutorConnection holder() throws Exception {
    RemoteExecutorConnection link =
        RemoteExecutorConnection.connect(
            (InetSocketAddress) server.getLocalSocketAddress(), key, Timeouts.HANG);
    open.add(() -> link.close("the test is over"));
    Future<String> state = aside(() -> link.register("n2", _ -> {}));
    node.driver().until(state::isDone);
    String _ = state.get();
    return link;
  }

  private void awaitPoke(RemoteExecutorConnection link) throws Exception {
    Future<Boolean> poked =
        aside(() -> {
          link.poke(Timeouts.HANG);
          return true;
        });
    node.driver().until(poked::isDone);
    assertTrue(poked.get());
  }

  /** Runs a call that waits for the loop. Its end wakes the loop. */
  private <T> Future<T> aside(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.startVirtualThread(() -> {
      task.run();
      node.loop().post("end of call", () -> {});
    });
    return task;
  }
}
