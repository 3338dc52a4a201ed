package io.systole.daemons.executor;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.agents.ProcessKiller;
import io.systole.daemons.DaemonProcess;
import io.systole.daemons.Systoled;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.RoleException;
import io.systole.node.secrets.Secrets;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The executor of a cluster node, and a process of {@code systoled remote} that it has joined. */
@Timeout(value = Timeouts.HANG_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RemoteRelayTest {

  private static final String MARK = "SYSTOLE_TEST_REMOTE";

  /** It reads the pipe in its parameter to the end, and fails beside another call. */
  private static final String AGENT =
      """
      #!/bin/sh
      [ "$1" != meta-data ] || exit 3
      exec 9>>"$OCF_RESKEY_log"
      flock -n 9 || exit 1
      echo "$1$OCF_RESKEY_secret" >&9
      [ -z "$OCF_RESKEY_pipe" ] || read -r _ <"$OCF_RESKEY_pipe"
      [ "$OCF_RESKEY_secret" != =wrong ]
      """;

  private final String mark = UUID.randomUUID().toString();

  @TempDir private Path folder;

  private ManualNode host;
  private ExecutorRole role;
  private Process daemon;
  private Queue<Element> events;
  private Element event = Element.of("none");
  private int port;
  private int actions;
  private int epoch = 1;

  @BeforeEach
  void connect() throws Exception {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    var _ = PlayedRemoteNode.key(folder.resolve("key"), "right");
    Path agents = Files.createDirectories(folder.resolve("far/resource.d/test"));
    assertTrue(Files.writeString(agents.resolve("Web"), AGENT).toFile().setExecutable(true));
    assertEquals(0, new ProcessBuilder("mkfifo", pipe()).start().waitFor());
    var _ =
        NodeSettings.write(
            folder.resolve("far"),
            "its-own-name",
            "<engine type='remote' address='127.0.0.1' port='%d'/>".formatted(port)
                + "<agents ocf='.'/><remote-nodes key-file='../key'/>");
    host = new ManualNode(folder, NodeSettings.engine(1) + "<remote-nodes key-file='key'/>");
    startDaemon();
    startExecutor();
    startConnection();
  }

  @AfterEach
  void stop() throws Exception {
    role.stop();
    daemon.destroyForcibly().waitFor();
    int _ = new ProcessKiller().killMarked(MARK, ImmutableSet.of(mark));
  }

  @Test
  void aRestartedDaemonEndsTheStartOfItsPredecessorAndReportsItsClaim() throws Exception {
    try (var _ = running("start")) {
      daemon.destroyForcibly().waitFor();
      assertEquals("web start 8:1", next());
      startDaemon();
      startConnection();

      assertEquals(List.of("web started"), claims());
      orderWeb("stop");
      // The stop has the parameters of the start, and so reads the pipe too.
      Files.writeString(Path.of(pipe()), "\n");
      assertEquals("web stop 0:0", next());
    }
    startConnection();
    assertEquals(List.of(), claims());
  }

  @Test
  void aDaemonReportsThatItHasLostItsJournal() throws Exception {
    daemon.destroyForcibly().waitFor();
    try (Stream<Path> files = Files.walk(folder.resolve("far"))) {
      Files.writeString(
          files.filter(one -> one.endsWith(ExecutorJournalFile.JOURNAL)).collect(onlyElement()),
          "<damaged\n");
    }
    startDaemon();
    startConnection();

    assertTrue(event.child("remote-node").orElseThrow().has("forgotten"), event::toString);
  }

  @Test
  void aStartOutlastsTheRestartOfItsHost() throws Exception {
    try (var _ = running("start")) {
      role.stop();
      startExecutor();

      assertTrue(history().contains("web_pending_start_0"), this::history);
    }
    assertEquals("web start 0:0", next());
    assertTrue(event.toString().contains("on_node=\"far\""), event::toString);
    assertEquals(List.of("start"), calls());
  }

  @Test
  @Tag("slow")
  void aNewConnectionDropsWhatWaitsAndItsProbeFollowsWhatRuns() throws Exception {
    try (var _ = running("start")) {
      orderWeb("promote");
      awaitDaemon();
      startConnection();
      assertEquals(List.of("web started"), claims());

      orderWeb("monitor");
      awaitDaemon();
    }
    assertEquals("web monitor 0:0", next());
    assertEquals(List.of("start", "monitor"), calls());
  }

  @Test
  @Tag("slow")
  void aNewEpochWithdrawsAnOrderThatWaits() throws Exception {
    try (var _ = running("monitor")) {
      orderWeb("stop");
      epoch++;
      var _ = host.ask(role, Element.of("history", "epoch", "2", "coordinator", "node1"));

      assertEquals("web stop 1:1", next());
    }
    assertEquals("web monitor 0:0", next());
    assertEquals(List.of("monitor"), calls());
  }

  @Test
  @Tag("slow")
  void aStopDoesNotWaitForAMonitor() throws Exception {
    try (var _ = running("monitor", "CRM_meta_interval", "1000")) {
      orderWeb("stop");

      assertEquals("web monitor 1:1", next());
      assertEquals("web stop 0:0", next());
    }
  }

  @Test
  @Tag("slow")
  void aHostDoesNotResumeWithAnotherProcess() throws Exception {
    try (var _ = running("start")) {
      role.stop();
      daemon.destroyForcibly().waitFor();
      startDaemon();
      startExecutor();

      assertEquals("web start 8:1", next());
      assertTrue(history().contains("connected=\"false\""), this::history);
    }
  }

  @Test
  @Tag("slow")
  void aMonitorReceivesTheCurrentSecretAndNoJournalHasIt() throws Exception {
    Secrets secrets = Secrets.of(host.configuration());
    secrets.set("web", "secret", "=first");
    orderWeb("monitor", "CRM_meta_interval", "50", "secret", Secrets.ELSEWHERE);
    assertEquals("web monitor 0:0", next());
    assertEquals("monitor=first", calls().getFirst());

    secrets.set("web", "secret", "=wrong");
    host.driver().pass(Duration.ofSeconds(1));

    assertEquals("web monitor 0:1", next());
    for (String journal : List.of("far/run/remote/journal", "run/executor/remote-far/journal")) {
      String text = Files.readString(folder.resolve(journal));
      assertTrue(text.contains(Secrets.ELSEWHERE), text);
      assertFalse(text.contains("=first") || text.contains("=wrong"), text);
    }
  }

  private void startDaemon() throws IOException {
    ProcessBuilder builder = DaemonProcess.of(Systoled.class, "remote", folder.resolve("far"));
    builder.environment().put(MARK, mark);
    daemon =
        builder
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("out").toFile()))
            .start();
  }

  private void startExecutor() throws RoleException {
    role = new ExecutorRole();
    role.start(host);
    events = host.ask(role, Element.of("subscribe")).events();
  }

  private void startConnection() throws InterruptedException {
    orderConnection("start");
    assertEquals("far start 0:0", next());
  }

  /** Returns when the daemon has read all that was sent to it. */
  private void awaitDaemon() throws InterruptedException {
    orderConnection("monitor");
    assertEquals("far monitor 0:0", next());
  }

  /** Returns when the agent runs. It ends when the stream is closed. */
  private OutputStream running(String operation, String... parameters) throws IOException {
    order(web(operation), attributes(parameters).with("pipe", pipe()));
    return Files.newOutputStream(Path.of(pipe()));
  }

  private void orderWeb(String operation, String... parameters) {
    order(web(operation), attributes(parameters));
  }

  private void orderConnection(String operation) {
    order(
        Element.of("rsc_op", "operation", operation).plus(primitive("far", "pacemaker", "remote")),
        attributes("server", "127.0.0.1", "port", Integer.toString(port)));
  }

  private static Element web(String operation) {
    return Element.of("rsc_op", "operation", operation, "on_node", "far", "router_node", "n1")
        .plus(primitive("web", "test", "Web"));
  }

  private static Element primitive(String id, String provider, String type) {
    return Element.of("primitive", "id", id, "class", "ocf", "provider", provider, "type", type);
  }

  private Element attributes(String... parameters) {
    return Element.of("attributes", parameters)
        .with("CRM_meta_timeout", Long.toString(Timeouts.HANG.toMillis()))
        .with("log", folder.resolve("calls").toString());
  }

  private void order(Element operation, Element attributes) {
    Element order = operation.with("transition-key", ++actions + ":1:0:test").plus(attributes);
    var _ = host.ask(role, ExecutorNode.execute(epoch, order));
  }

  /** The next result, as {@code RESOURCE OPERATION STATUS:CODE}. */
  private String next() throws InterruptedException {
    host.driver().until(() -> !events.isEmpty());
    event = events.remove();
    return "%s %s %s:%s"
        .formatted(
            event.attribute("rsc", ""),
            event.attribute("operation", ""),
            event.attribute("op-status", ""),
            event.attribute("rc-code", ""));
  }

  /** Those that came with the last result. */
  private List<String> claims() {
    return event.children("remote-node").stream()
        .flatMap(node -> node.children().stream())
        .map(resource -> resource.id() + " " + resource.attribute("claim", ""))
        .toList();
  }

  private String history() {
    return host.ask(role, Element.of("history", "remote-nodes", "true")).answer().toString();
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  private String pipe() {
    return folder.resolve("pipe").toString();
  }
}
