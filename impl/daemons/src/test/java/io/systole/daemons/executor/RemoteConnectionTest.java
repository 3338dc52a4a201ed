package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.AgentName;
import io.systole.protocol.executor.OperationOrder;
import io.systole.remote.Handshake;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.remote.TunnelMessage;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The executor of a cluster node holds the remote node {@code far}, which the test plays. Like
 * Pacemaker's daemon, it ignores the join.
 */
class RemoteConnectionTest {

  private static final String OK = "DONE:0";
  private static final String ABSENT = "DONE:7";
  private static final String TIMEOUT = "CRM_meta_timeout";

  @TempDir private Path folder;

  private ManualNode node;
  private PlayedRemoteNode far;
  private ExecutorRole role;
  private Queue<Element> events;
  private String reason = "";
  private int actions;

  @BeforeEach
  void start() throws Exception {
    Handshake key = PlayedRemoteNode.key(folder.resolve("key"), "right");
    node =
        new ManualNode(
            folder, NodeSettings.engine(1) + "<agents ocf='ocf'/><remote-nodes key-file='key'/>");
    far = new PlayedRemoteNode(node.driver(), key);
    startExecutor();
  }

  @AfterEach
  void stop() throws IOException {
    role.stop();
    far.close();
  }

  @Test
  void aConnectionRunsFromItsStartToItsStop() throws Exception {
    assertEquals(ABSENT, connection("monitor"));
    assertEquals(OK, connection("start"));
    assertEquals("systole-n1", far.take("register").attribute("lrmd_clientname", ""));
    assertEquals(OK, connection("monitor"));
    far.take("lrmd_rsc_poke");
    assertEquals(OK, connection("reload"));
    assertEquals("DONE:3", connection("promote"));
    assertEquals("true", history().orElseThrow().attribute("connected", ""));

    assertEquals(OK, connection("stop"));

    assertEquals(Optional.empty(), history());
    assertClosed(0);
    assertEquals(ABSENT, connection("monitor"));
    assertEquals(OK, connection("stop"));
  }

  @Test
  void anAgentRunsThereAndItsCallsContinueTheNumbersOfTheCib() throws Exception {
    assertEquals(OK, connection("start", OperationOrder.LAST_REMOTE_CALL, "40"));

    orderWeb("start", "colour", "red");
    assertEquals("monitor", far.finish(OcfExitCode.OK).attribute("lrmd_rsc_action", ""));
    Element order = far.finish(OcfExitCode.NOT_RUNNING);

    assertEquals("start", order.attribute("lrmd_rsc_action", ""));
    assertEquals("red", order.child("attributes").orElseThrow().attribute("colour", ""));
    assertEquals(ABSENT, next("web"));
    assertEquals(List.of("41"), calls());
  }

  /** A former host has refused calls since this connection began, and has numbered them itself. */
  @Test
  void aCallComesAfterThoseThatReachedTheCibMeanwhile() throws Exception {
    assertEquals(OK, connection("start", OperationOrder.LAST_REMOTE_CALL, "40"));

    orderWeb("start", OperationOrder.LAST_REMOTE_CALL, "43");
    far.finish(OcfExitCode.NOT_RUNNING);
    far.finish(OcfExitCode.OK);

    assertEquals(OK, next("web"));
    assertEquals(List.of("44"), calls());
  }

  @Test
  void anOrderWithoutAConnectionIsRecordedAsFailed() throws Exception {
    orderWeb("start");

    assertEquals("NOT_CONNECTED:1", next("web"));
    assertEquals("this node has no connection to the remote node", reason);
    assertEquals("false", history().orElseThrow().attribute("connected", ""));
  }

  @Test
  void aLostConnectionFailsItsMonitorAheadOfTime() throws Exception {
    assertEquals(OK, connection("start"));
    assertEquals(OK, connection("monitor", "CRM_meta_interval", "3600000"));

    far.channels().getFirst().close("the cable is pulled");

    assertEquals("ERROR:1", next("far"));
    assertEquals("false", history().orElseThrow().attribute("connected", ""));
    assertEquals(ABSENT, connection("monitor"));
  }

  @Test
  void aSilentNodeFailsTheMonitor() throws Exception {
    assertEquals(OK, connection("start"));
    far.answer(false);

    assertEquals("ERROR:1", connection("monitor", "CRM_meta_interval", "1000", TIMEOUT, "1"));
    assertEquals("no answer within 1 ms", reason);
  }

  @Test
  void aStopReportsTheRunningOperationsFirst() throws Exception {
    assertEquals(OK, connection("start"));
    orderWeb("start");
    far.take("lrmd_rsc_exec");

    orderConnection("stop");

    assertEquals("NOT_CONNECTED:1", next("web"));
    assertEquals(OK, next("far"));
  }

  @Test
  void aNewStartReplacesConnectionAndHistory() throws Exception {
    startWeb();

    assertEquals(OK, connection("start"));

    assertClosed(0);
    assertEquals(List.of(), calls());
  }

  @Test
  void aHandOverWaitsForRunningOperationsAndKeepsServingTools() throws Exception {
    assertEquals("DONE:1", connection("migrate_to"));
    assertEquals(OK, connection("start"));
    orderWeb("start");
    orderConnection("migrate_to");
    far.finish(OcfExitCode.NOT_RUNNING);
    far.finish(OcfExitCode.OK);
    assertEquals(OK, next("web"));
    assertEquals(OK, next("far"));

    assertEquals(Optional.empty(), history());
    assertEquals(ABSENT, connection("monitor"));
    assertEquals(OK, connection("monitor", "CRM_meta_interval", "3600000"));
    far.channels().getFirst().send("notify", "0", TunnelMessage.opening("5", "unknown").element());
    assertEquals("destroy", new TunnelMessage(far.take("ipc_fwd")).operation());

    role.stop();
    assertClosed(0);
  }

  @Test
  void aRestartedExecutorConnectsAgainAndKeepsTheHistory() throws Exception {
    startWeb();
    far.take("register");
    List<String> calls = calls();
    far.startIn("standby");

    role.stop();
    assertClosed(0);
    startExecutor();

    far.take("register");
    assertEquals(calls, calls());
    far.finish(OcfExitCode.OK);
  }

  @Test
  void aStartThatARestartHasCutOffFailsOnlyWhenAProbeHasReturned() throws Exception {
    startWeb();
    orderWeb("promote");
    far.take("lrmd_rsc_exec");

    role.stop();
    startExecutor();

    assertTrue(history().orElseThrow().toString().contains("web_pending_promote_0"));
    assertEquals("monitor", far.finish(OcfExitCode.OK).attribute("lrmd_rsc_action", ""));
    assertEquals("ERROR:1", next("web"));
    orderWeb("stop");
    assertEquals("stop", far.finish(OcfExitCode.OK).attribute("lrmd_rsc_action", ""));
  }

  @Test
  void aStopWhoseProbeHasWaitedThereGoesBackToTheDc() throws Exception {
    assertEquals(OK, connection("start"));
    orderWeb("stop");

    node.driver().pass(Duration.ofSeconds(5));
    assertEquals("monitor", far.finish(OcfExitCode.OK).attribute("lrmd_rsc_action", ""));

    assertEquals("CANCELLED:1", next("web"));
    assertEquals(List.of(), calls());
    orderWeb("stop");
    assertEquals("stop", far.finish(OcfExitCode.OK).attribute("lrmd_rsc_action", ""));
  }

  @Test
  void aNodeThatSendsNonsenseIsDisconnected() throws Exception {
    assertEquals(OK, connection("start"));
    Element journal = Element.of("joined").plus(Element.of("epoch", "epoch", "none"));

    far.channels().getFirst().send("notify", "0", Element.of(LrmdProtocol.NEWS).plus(journal));

    assertClosed(0);
    orderWeb("start");
    assertEquals("NOT_CONNECTED:1", next("web"));
  }

  @Test
  void onlyAStartRecordsTheStartState() throws Exception {
    far.startIn("standby");

    assertEquals("ERROR:1", connection("start", TIMEOUT, "1"));
    assertTrue(reason.contains("its start state can't be written into the CIB"), reason);
    assertClosed(0);

    assertEquals(OK, connection("migrate_from"));
  }

  @Test
  void aFailedAttemptIsRepeatedWhileThereIsTime() throws Exception {
    far.hangUp(1);
    assertEquals("ERROR:1", connection("start", TIMEOUT, "250"));
    assertTrue(reason.contains("TLS failed"), reason);

    far.hangUp(1);
    assertEquals(OK, connection("start"));
  }

  @Test
  void theTimeoutEndsAnAttemptThatHangs() throws Exception {
    far.answer(false);
    orderConnection("start");
    Element hello = far.take("register");

    node.driver().pass(Duration.ofMinutes(1));

    assertEquals("ERROR:1", next("far"));
    assertEquals("can't connect to 127.0.0.1 port " + far.port() + ": no answer", reason);
    far.channels()
        .getFirst()
        .send(
            "reply",
            hello.attribute(LrmdProtocol.ID, ""),
            Element.of("lrmd_reply", "lrmd_rc", "0"));
    assertClosed(0);
  }

  @Test
  void anotherKeyFailsAtOnce() throws Exception {
    far.use(PlayedRemoteNode.key(folder.resolve("other"), "wrong"));

    assertEquals("ERROR:2", connection("start"));
    assertTrue(reason.contains("it has another key"), reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "65536", "http"})
  void anImpossiblePortFailsAtOnce(String port) throws Exception {
    assertEquals("ERROR:2", connection("start", "port", port));
    assertTrue(reason.endsWith("port " + port + ": a port is a number from 1 to 65535"), reason);
  }

  /** The missing key ends the attempt before it opens a socket. */
  @ParameterizedTest
  @ValueSource(strings = {"1", "65535"})
  void theLowestAndTheHighestPortAreValid(String port) throws Exception {
    Files.delete(folder.resolve("key"));

    assertEquals("ERROR:2", connection("start", "port", port));
    assertTrue(reason.contains("key can't be read"), reason);
  }

  @Test
  void theDialerEndsWhenItHasConnected() throws Exception {
    CompletableFuture<RemoteExecutorConnection> link = new CompletableFuture<>();
    RemoteDialer dialer = dialer();
    CompletableFuture<Void> ended =
        CompletableFuture.runAsync(() -> dialer.dial(link, _ -> {}), Thread::startVirtualThread);

    node.driver().await(link).close("the test is over");

    Timeouts.await(ended);
  }

  @Test
  void anUnexpectedExceptionFailsTheCall() throws Exception {
    TlsRemoteConnection agents = new TlsRemoteConnection();
    agents.connect(dialer(), _ -> {}, () -> {});
    AgentCall endless =
        AgentCall.of(
            AgentName.ocf("test", "Web"),
            "web",
            "start",
            ImmutableSortedMap.of(),
            ChronoUnit.FOREVER.getDuration());

    AgentResult result = node.driver().await(agents.run(endless, Duration.ZERO)).orElseThrow();

    assertEquals(OperationStatus.ERROR, result.status());
    assertTrue(result.reason().contains("ArithmeticException"), result::reason);
  }

  @Test
  void messagesForAJoinedNodeKeepTheirOrder() throws Exception {
    TlsRemoteConnection agents = new TlsRemoteConnection();
    agents.send(Element.of("first"));
    agents.send(Element.of("second"));

    agents.connect(dialer(), _ -> {}, () -> {});

    assertEquals(List.of(Element.of("first")), far.take(LrmdProtocol.RELAY).children());
    assertEquals(List.of(Element.of("second")), far.take(LrmdProtocol.RELAY).children());
  }

  @Test
  void aWatchThereReportsItsSubjectAndRunsTheMonitor() throws Exception {
    Element web = Element.of("primitive", "id", "web");
    assertEquals(OK, connection("start"));
    var _ = node.ask(role, Element.of("set-watches").plus(web));
    orderWeb("monitor", "CRM_meta_interval", "3600000");
    far.finish(OcfExitCode.OK);
    assertEquals(OK, next("web"));
    far.take(LrmdProtocol.WATCH);
    Element news = Element.of("lrmd_notify", LrmdProtocol.WATCH, "web");

    far.channels().getFirst().send("notify", "0", news.with(LrmdProtocol.SUBJECT, "process\n7"));
    far.channels()
        .getFirst()
        .send("notify", "0", news.with(LrmdProtocol.EVIDENCE, "it has\nended"));

    assertEquals("monitor", far.finish(OcfExitCode.OK).attribute("lrmd_rsc_action", ""));
    assertEquals(1, node.logged("far: web: it has?ended").size());
    assertEquals(
        List.of(Element.of("watch", "node", "far", "rsc", "web", "subject", "process?7")),
        node.ask(role, Element.of("watches").plus(web)).answer().children());
    var _ = node.ask(role, Element.of("set-watches"));
    far.take(LrmdProtocol.UNWATCH);
  }

  private RemoteDialer dialer() throws XmlException {
    Element start =
        Element.of("rsc_op", "operation", "start", "transition-key", "1:1:0:test")
            .plus(primitive("far", "remote"))
            .plus(Element.of("attributes", "server", "127.0.0.1", "port", far.port()));
    return new RemoteDialer(node, OperationOrder.parse(start), false, Optional.empty());
  }

  private void startExecutor() throws RoleException {
    role = new ExecutorRole();
    role.start(new PlayedAgents(node).context());
    events = node.ask(role, Element.of("subscribe")).events();
  }

  private void startWeb() throws InterruptedException {
    assertEquals(OK, connection("start"));
    orderWeb("start");
    far.finish(OcfExitCode.NOT_RUNNING);
    far.finish(OcfExitCode.OK);
    assertEquals(OK, next("web"));
  }

  private void assertClosed(int connection) throws InterruptedException {
    assertFalse(node.driver().await(far.channels().get(connection).ended()).isEmpty());
  }

  private String connection(String operation, String... parameters) throws InterruptedException {
    orderConnection(operation, parameters);
    return next("far");
  }

  private void orderConnection(String operation, String... parameters) {
    Element address = Element.of("attributes", "server", "127.0.0.1", "port", far.port());
    order(
        Element.of("rsc_op", "operation", operation).plus(primitive("far", "remote")),
        address,
        parameters);
  }

  private void orderWeb(String operation, String... parameters) {
    Element routed =
        Element.of("rsc_op", "operation", operation, "on_node", "far", "router_node", "n1");
    order(routed.plus(primitive("web", "Web")), Element.of("attributes"), parameters);
  }

  private static Element primitive(String id, String type) {
    return Element.of("primitive", "id", id, "class", "ocf", "provider", "pacemaker", "type", type);
  }

  private void order(Element operation, Element usual, String... parameters) {
    Element attributes = usual.with(TIMEOUT, "60000");
    for (int i = 0; i < parameters.length; i += 2) {
      attributes = attributes.with(parameters[i], parameters[i + 1]);
    }
    Element order = operation.with("transition-key", ++actions + ":1:0:test").plus(attributes);
    assertEquals(Element.of("accepted"), node.ask(role, ExecutorNode.execute(1, order)).answer());
  }

  /** The next result, which has to be one of this resource. */
  private String next(String resource) throws InterruptedException {
    node.driver().until(() -> !events.isEmpty());
    Element event = events.remove();
    assertEquals(resource, event.attribute("rsc", ""), event::toString);
    reason = event.attribute("exit-reason", "");
    int status = LrmdProtocol.number(event, "op-status", -1);
    return Arrays.stream(OperationStatus.values())
            .filter(known -> known.code() == status)
            .findFirst()
            .orElseThrow()
        + ":"
        + event.attribute("rc-code", "");
  }

  private Optional<Element> history() {
    return node.ask(role, Element.of("subscribe", "remote-nodes", "true"))
        .answer()
        .child("remote-node");
  }

  private List<String> calls() {
    return history()
        .orElseThrow()
        .descendants()
        .filter(entry -> entry.attribute("id", "").equals("web_last_0"))
        .map(entry -> entry.attribute("call-id", ""))
        .toList();
  }
}
