package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.remote.Handshake;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.MessageChannel;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.remote.TunnelMessage;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The daemon of a remote node in virtual time. The test plays the cluster, message by message. */
class RemoteExecutorRoleTest {

  private static final Duration MOMENT = Duration.ofMillis(1);

  /** A start ends when the test opens the pipe in its parameter. */
  private static final String AGENT =
      """
      #!/bin/sh
      [ "$1" != start ] || read -r _ <"$OCF_RESKEY_pipe"
      [ "$1" != promote ] || { sleep 600 >/dev/null 2>&1 & exec echo $!; }
      echo "$1"
      exit "${OCF_RESKEY_code:-0}"
      """;

  private final List<AutoCloseable> open = new ArrayList<>();
  private boolean ended;
  private final RemoteExecutorRole role = new RemoteExecutorRole(() -> ended = true);

  @TempDir private Path folder;

  private ManualNode node;
  private Handshake key;
  private int port;

  @BeforeEach
  void configure() throws Exception {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    key = PlayedRemoteNode.key(folder.resolve("key"), "right");
    Path agents = Files.createDirectories(folder.resolve("resource.d/test"));
    assertTrue(Files.writeString(agents.resolve("Web"), AGENT).toFile().setExecutable(true));
    node =
        new ManualNode(
            folder,
            "<engine type='remote' address='127.0.0.1' port='%d'/><agents ocf='.'/>".formatted(port)
                + "<supervision shutdown-escalation='5min'/><remote-nodes key-file='key'/>");
    role.start(node);
  }

  @AfterEach
  void stop() throws Exception {
    role.stop();
    for (AutoCloseable one : open) {
      one.close();
    }
    assertEquals(List.of(), node.logged("FATAL"));
  }

  @Test
  void aRegisteredResourceRunsWithItsParameters() throws Exception {
    Cluster cluster = holder();
    assertEquals(-19, cluster.ask("lrmd_rsc_exec", order("monitor")));
    cluster.registerWeb();

    assertEquals(
        1,
        cluster.ask("lrmd_rsc_exec", order("monitor").plus(Element.of("attributes", "code", "7"))));

    Element result = cluster.news();
    assertEquals("token of monitor", result.attribute(LrmdProtocol.TOKEN, ""));
    assertEquals(7, RemoteAgentResults.read(result).exitCode());
    assertEquals("monitor\n", RemoteAgentResults.read(result).errors().text());
  }

  @Test
  void theEndOfAWatchedProcessReachesTheClusterNode() throws Exception {
    RemoteExecutorConnection link =
        RemoteExecutorConnection.connect(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
            key,
            RemoteExecutorConnection.PATIENCE);
    AgentName agent = AgentName.ocf("test", "Web");
    RemoteExecutorConnection.Operation promote =
        new RemoteExecutorConnection.Operation(
            "web", agent, "promote", Element.of("attributes"), Duration.ofMinutes(1));
    FutureTask<Element> promoted =
        new FutureTask<>(() -> {
          String _ = link.register("test", _ -> {});
          return link.execute(promote).orElseThrow();
        });
    Thread.startVirtualThread(() -> {
      promoted.run();
      node.loop().post("promoted", () -> {});
    });
    node.driver().until(promoted::isDone);
    String pid = promoted.get().attribute("lrmd_rsc_output", "").strip();
    ProcessHandle daemon = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    open.add(daemon::destroyForcibly);
    open.add(() -> link.close("the test is over"));
    List<String> hints = new ArrayList<>();
    ResourceWatcher.Listener killer =
        new ResourceWatcher.Listener() {
          @Override
          public void watching(String subject) {
            if (subject.contains("process " + pid + " ")) {
              daemon.destroyForcibly();
            }
          }

          @Override
          public void ended(String evidence) {
            node.loop().post("hint", () -> hints.add(evidence));
          }
        };

    new RemoteResourceWatcher(CompletableFuture.completedFuture(link)).watch("web", agent, killer);

    node.driver().until(() -> hints.stream().anyMatch(hint -> hint.startsWith("process " + pid)));
    assertTrue(hints.getLast().endsWith(") has ended"), hints::toString);
  }

  @Test
  void repetitionsAndUnknownRequestsAreNotSupported() throws Exception {
    Cluster cluster = holder();
    cluster.registerWeb();

    assertEquals(
        -95, cluster.ask("lrmd_rsc_exec", order("monitor").with("lrmd_rsc_interval", "5")));
    assertEquals(-95, cluster.ask("lrmd_rsc_exec", order("monitor").with("lrmd_timeout", "0")));
    assertEquals(-95, cluster.ask("lrmd_rsc_cancel", order("monitor")));
    assertEquals(0, cluster.ask("lrmd_rsc_poke", order("monitor")));
    assertEquals(
        "unknown-request", node.ask(role, Element.of("execute")).answer().attribute("code", ""));
    assertEquals("remote", role.name());
  }

  @Test
  void theOperationOfANewHolderWaitsForThatOfTheFormer() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Cluster former = holder();
    former.registerWeb();
    assertEquals(
        1,
        former.ask(
            "lrmd_rsc_exec",
            order("start").plus(Element.of("attributes", "pipe", pipe.toString()))));

    Cluster next = holder();
    former.assertDisconnected();
    assertEquals(-19, next.ask("lrmd_rsc_exec", order("stop")));
    next.registerWeb();
    assertEquals(1, next.ask("lrmd_rsc_exec", order("stop")));
    assertEquals(0, next.ask("lrmd_rsc_poke", order("stop")));
    assertEquals(List.of(), List.copyOf(next.news));

    Files.writeString(pipe, "go\n");
    assertEquals("stop\n", next.news().attribute("lrmd_rsc_output", ""));
  }

  @Test
  void aHostThatCannotResumeLeavesTheHolderAlone() throws Exception {
    Cluster holder = holder();
    Element join = RelayMessages.join(node.node(), new Epoch(1, node.node()), 0);
    Element hello = Element.of("lrmd_command", LrmdProtocol.OPERATION, "register");

    assertEquals(
        LrmdProtocol.NOT_RESUMED, new Cluster().ask(hello.plus(join.with("resume", "true"))));
    assertEquals(0, holder.ask("lrmd_rsc_poke", order("monitor")));
    assertEquals(-22, new Cluster().ask(hello.plus(join.without("epoch"))));
  }

  @Test
  void aClientThatHasNotRegisteredIsDisconnected() throws Exception {
    Cluster holder = holder();
    Cluster other = new Cluster();

    other.channel.send(
        "request", "1", Element.of("lrmd_command", LrmdProtocol.OPERATION, "lrmd_rsc_poke"));

    other.assertDisconnected();
    assertEquals(0, holder.ask("lrmd_rsc_poke", order("monitor")));
  }

  @Test
  void aHolderOutlastsAWrongKeyAndTheLimitOfHandshakes() throws Exception {
    Cluster holder = holder();
    Handshake wrong = PlayedRemoteNode.key(folder.resolve("other"), "wrong");
    assertThrows(IOException.class, () -> wrong.connect(dial()));
    assertEquals(0, holder.ask("lrmd_rsc_poke", order("monitor")));

    node.driver().pass(RemoteExecutorConnection.PATIENCE);

    assertEquals(0, holder.ask("lrmd_rsc_poke", order("monitor")));
  }

  @Test
  void aNodeWithoutAClusterEndsAtOnce() {
    role.askStop();
    node.driver().settle();

    assertTrue(ended);
  }

  @Test
  void aRoleThatHasNotStartedEndsAtOnce() {
    new RemoteExecutorRole(() -> ended = true).askStop();

    assertTrue(ended);
  }

  @ParameterizedTest
  @CsvSource({"none, 20", "shutdown_ack, 300"})
  void aLeavingNodeWaitsForALimitedTime(String answer, int seconds) throws Exception {
    leaving().forward(TunnelMessage.of(answer, TunnelMessage.OWN_SESSION));

    node.driver().pass(Duration.ofSeconds(seconds).minus(MOMENT));
    assertFalse(ended);
    node.driver().pass(MOMENT);
    assertTrue(ended);
  }

  @Test
  void aLeavingNodeEndsWhenTheClusterWillMoveNothing() throws Exception {
    leaving().forward(TunnelMessage.of("shutdown_nack", TunnelMessage.OWN_SESSION));

    assertTrue(ended);
  }

  @Test
  void aLeavingNodeEndsWhenTheClusterDisconnects() throws Exception {
    leaving().channel.close("all has moved");

    node.driver().until(() -> !node.logged("the cluster is disconnected").isEmpty());
    assertTrue(ended);
  }

  @Test
  void toolsReachTheClusterOnlyWhileItIsConnected() throws Exception {
    Cluster cluster = holder();
    CompletableFuture<Element> answer = tool().requestAsync(Element.of("query"));
    assertEquals("systole-cib", new TunnelMessage(cluster.news()).server());
    cluster.forward(new TunnelMessage(cluster.news()).answer(Element.of("cib")));
    assertEquals(Element.of("cib"), node.driver().await(answer));

    cluster.channel.close("the cluster node has failed");
    node.driver().until(() -> !node.logged("the cluster is disconnected").isEmpty());

    String refusal =
        node.driver()
            .await(
                tool()
                    .requestAsync(Element.of("query"))
                    .handle((_, failure) -> String.valueOf(failure)));
    assertTrue(refusal.contains("the cluster is not connected"), refusal);
    assertFalse(ended);
  }

  @Test
  void aStopClosesAllThatIsOpen() throws Exception {
    Cluster cluster = holder();

    role.stop();

    assertFalse(Files.exists(node.socket("cib")));
    cluster.assertDisconnected();
  }

  @Test
  void aPortInUseIsNamed() {
    RoleException refusal =
        assertThrows(RoleException.class, () -> new RemoteExecutorRole(() -> {}).start(node));

    assertTrue(
        String.valueOf(refusal.getMessage()).startsWith("can't serve 127.0.0.1 port " + port));
  }

  private IpcClient tool() throws IpcException {
    IpcClient tool = IpcClient.connect(ClientOptions.of(node.socket("cib"), "tool", "test"));
    open.add(tool);
    return tool;
  }

  private Socket dial() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) Timeouts.HANG.toMillis());
    open.add(socket);
    return socket;
  }

  private Cluster holder() throws Exception {
    Cluster cluster = new Cluster();
    assertEquals(0, cluster.ask(Element.of("lrmd_command", LrmdProtocol.OPERATION, "register")));
    return cluster;
  }

  private Cluster leaving() throws Exception {
    Cluster cluster = holder();
    role.askStop();
    assertEquals("shutdown_req", new TunnelMessage(cluster.news()).operation());
    assertFalse(ended);
    return cluster;
  }

  private static Element order(String action) {
    return Element.of("lrmd_rsc", LrmdProtocol.RESOURCE, "web", "lrmd_rsc_action", action)
        .with("lrmd_timeout", "60000")
        .with(LrmdProtocol.TOKEN, "token of " + action);
  }

  /** The connection of one cluster node. */
  private final class Cluster {

    private final MessageChannel channel;
    private final Queue<Element> replies = new ArrayDeque<>();
    private final Queue<Element> news = new ArrayDeque<>();

    Cluster() throws IOException {
      Socket socket = dial();
      channel = MessageChannel.open(socket, key.connect(socket));
      var _ = channel.ended().thenRun(() -> node.loop().post("end", () -> {}));
      Thread.startVirtualThread(
          () -> channel.receive(message -> node.loop().post("message", () -> keep(message))));
    }

    private void keep(Element message) {
      (message.attribute(LrmdProtocol.TYPE, "").equals("reply") ? replies : news).add(message);
    }

    int ask(Element request) throws InterruptedException {
      channel.send("request", "7", request);
      Element reply = next(replies);
      assertEquals("7", reply.attribute(LrmdProtocol.ID, ""));
      return LrmdProtocol.number(reply, "lrmd_rc", Integer.MIN_VALUE);
    }

    int ask(String operation, Element data) throws InterruptedException {
      return ask(
          Element.of("lrmd_command", LrmdProtocol.OPERATION, operation)
              .plus(Element.of("lrmd_calldata").plus(data)));
    }

    void registerWeb() throws InterruptedException {
      Element web = Element.of("lrmd_rsc", LrmdProtocol.RESOURCE, "web", "lrmd_class", "ocf");
      assertEquals(
          0, ask("lrmd_rsc_register", web.with("lrmd_provider", "test").with("lrmd_type", "Web")));
    }

    void forward(TunnelMessage message) throws InterruptedException {
      assertEquals(0, ask(message.element().with(LrmdProtocol.OPERATION, "ipc_fwd")));
    }

    Element news() throws InterruptedException {
      return next(news);
    }

    void assertDisconnected() throws InterruptedException {
      node.driver().until(() -> channel.ended().isDone() || !replies.isEmpty());
      assertEquals(List.of(), List.copyOf(replies));
    }

    private Element next(Queue<Element> messages) throws InterruptedException {
      node.driver().until(() -> channel.ended().isDone() || !messages.isEmpty());
      return messages.remove();
    }
  }
}
