package io.systole.remote;

import static io.systole.remote.FarEnd.aside;
import static io.systole.remote.FarEnd.failure;
import static io.systole.remote.FarEnd.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The requests of a cluster node, and how it takes the answers of a remote executor. */
class RemoteExecutorConnectionTest {

  private static final AgentName DUMMY = new AgentName("ocf", "test", "Dummy");
  private static final Element NEW_CLIENT =
      Element.of("lrmd_notify", LrmdProtocol.OPERATION, "lrmd_rsc_new_client");

  private final FarEnd far = new FarEnd();
  private final RemoteExecutorConnection link =
      RemoteExecutorConnection.connect(far.address(), FarEnd.PLAIN, FarEnd.PATIENCE);
  private final List<TunnelMessage> tunnel = new CopyOnWriteArrayList<>();

  RemoteExecutorConnectionTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    link.close("the test is over");
    far.close();
  }

  @Test
  void aRegistrationNamesTheClientAndReturnsTheStartState() throws Exception {
    Future<String> state = aside(() -> link.register("n1", tunnel::add));
    Element hello = far.read().orElseThrow();
    far.send(reply(hello, 0).with(LrmdProtocol.START_STATE, "standby"));

    assertEquals(
        Xml.parse(
            "<lrmd_command t='lrmd' lrmd_op='register' lrmd_clientname='n1'"
                + " lrmd_protocol_version='1.1' lrmd_is_ipc_provider='true'"
                + " lrmd_remote_msg_type='request' lrmd_remote_msg_id='1'/>"),
        hello);
    assertEquals("standby", result(state));
  }

  @Test
  void aRefusedRegistrationIsFinal() throws Exception {
    Future<String> state = aside(() -> link.register("n1", tunnel::add));
    answer("register", -71);

    assertInstanceOf(Handshake.RejectedException.class, failure(state));
    assertEquals("it refuses protocol version 1.1 with code -71", link.ended().resultNow());
  }

  /** Pacemaker reports each new client to all clients, also to the new one. */
  @Test
  void onlyALaterClientTakesTheNodeOver() throws Exception {
    far.send(NEW_CLIENT);
    register();
    assertFalse(link.ended().isDone());

    far.send(NEW_CLIENT);
    far.socket().shutdownOutput();

    assertEquals("another client has taken the remote node over", result(link.ended()));
  }

  @Test
  void anOperationIsSentOnceAndItsResultIsFoundByTheToken() throws Exception {
    register();
    Future<Optional<Element>> done = start(DUMMY);
    answer("lrmd_rsc_register", 0);
    Element order = answer("lrmd_rsc_exec", 1);
    String token = order.attribute(LrmdProtocol.TOKEN, "");
    Element own = Element.of("lrmd_notify", LrmdProtocol.TOKEN, token);
    far.send(own.with(LrmdProtocol.TOKEN, "of another operation"));
    far.send(own);

    assertEquals(
        Xml.parse(
            "<lrmd_rsc lrmd_rsc_id='web' lrmd_rsc_action='start' lrmd_rsc_userdata_str='"
                + token
                + "' lrmd_rsc_interval='0' lrmd_rsc_start_delay='0' lrmd_timeout='120000'>"
                + "<attributes port='80'/></lrmd_rsc>"),
        order);
    assertEquals(Optional.of(own), result(done));
  }

  @Test
  void aResourceIsRegisteredAgainOnlyWithAnotherAgent() throws Exception {
    register();
    Future<Optional<Element>> first = start(DUMMY);
    assertEquals(
        Xml.parse(
            "<lrmd_rsc lrmd_rsc_id='web' lrmd_class='ocf' lrmd_type='Dummy'"
                + " lrmd_provider='test'/>"),
        answer("lrmd_rsc_register", 0));
    finish(first);
    finish(start(DUMMY));

    Future<Optional<Element>> other = start(new AgentName("systemd", "", "nginx"));
    assertEquals(
        Xml.parse("<lrmd_rsc lrmd_rsc_id='web' lrmd_class='systemd' lrmd_type='nginx'/>"),
        answer("lrmd_rsc_register", 0));
    finish(other);
  }

  @Test
  void aRefusedOperationLeavesTheConnection() throws Exception {
    register();
    Future<Optional<Element>> done = start(DUMMY);
    answer("lrmd_rsc_register", -22);

    assertEquals(
        "it refuses lrmd_rsc_register with code -22",
        assertInstanceOf(Handshake.RejectedException.class, failure(done)).getMessage());
    assertFalse(link.ended().isDone());
  }

  @Test
  void theEndOfTheConnectionFailsWaitingAndLaterCalls() throws Exception {
    register();
    Future<Optional<Element>> done = start(DUMMY);
    answer("lrmd_rsc_register", 0);
    answer("lrmd_rsc_exec", 1);
    far.close();

    String reason = "the other end has closed the connection";
    assertEquals(reason, failure(done).getMessage());
    assertEquals(
        reason, assertThrows(IOException.class, () -> link.poke(FarEnd.PATIENCE)).getMessage());
  }

  @Test
  void anUnansweredPokeEndsTheConnection() throws Exception {
    register();

    assertThrows(IOException.class, () -> link.poke(Duration.ofMillis(1)));

    assertEquals("no answer within 1 ms", link.ended().resultNow());
  }

  @Test
  void messagesOfToolsPassInBothDirections() throws Exception {
    TunnelMessage opening = TunnelMessage.opening("5", "cib_rw");
    far.send(opening.element());
    register();
    assertEquals(List.of(opening), tunnel);

    link.forward(TunnelMessage.of("destroy", "5"));

    Element sent = far.read().orElseThrow();
    assertEquals("ipc_fwd", sent.attribute(LrmdProtocol.OPERATION, ""));
    assertEquals("2", sent.attribute(LrmdProtocol.ID, ""));
    assertEquals("destroy", new TunnelMessage(sent).operation());
  }

  @Test
  void aFailedHandshakeClosesTheSocket() throws IOException {
    // The first connection leaves the backlog, which has room for one.
    Socket _ = far.socket();
    List<Socket> sockets = new ArrayList<>();
    Handshake failing =
        new Handshake() {
          @Override
          public Streams connect(Socket socket) throws IOException {
            sockets.add(socket);
            throw new IOException("no common cipher");
          }

          @Override
          public Streams accept(Socket socket) throws IOException {
            return connect(socket);
          }
        };

    assertThrows(
        IOException.class,
        () -> RemoteExecutorConnection.connect(far.address(), failing, FarEnd.PATIENCE));

    assertTrue(sockets.getFirst().isClosed());
  }

  @Test
  void anOverdueOperationHasNoResultIfThePokeIsAnswered() throws Exception {
    Future<Optional<Element>> done = overdue(Duration.ZERO);
    answer("lrmd_rsc_exec", 1);

    answer("lrmd_rsc_poke", 0);

    assertEquals(Optional.empty(), result(done));
  }

  @Test
  void aQueuedOperationIsAwaitedBeyondItsTimeout() throws Exception {
    Future<Optional<Element>> done = overdue(FarEnd.PATIENCE);

    assertAwaited(done, answer("lrmd_rsc_exec", 1).attribute(LrmdProtocol.TOKEN, ""));
  }

  @Test
  void aPausedOperationIsAwaitedBeyondItsTimeout() throws Exception {
    Future<Optional<Element>> done = overdue(Duration.ZERO);
    Element request = far.read().orElseThrow();
    String token =
        request.at("lrmd_calldata", "lrmd_rsc").orElseThrow().attribute(LrmdProtocol.TOKEN, "");

    far.send(Element.of("lrmd_notify", LrmdProtocol.PAUSED, token));
    far.send(reply(request, 1));

    assertAwaited(done, token);
  }

  @Test
  void messagesOfAJoinedNodePassInBothDirections() throws Exception {
    Element join = Element.of(LrmdProtocol.JOIN, "host", "n1");
    Element joined = Element.of(LrmdProtocol.NEWS).plus(Element.of("joined"));
    List<Element> news = new CopyOnWriteArrayList<>();
    Future<String> state =
        aside(() -> link.register("n1", Optional.of(join), tunnel::add, news::add));
    far.send(joined);
    assertEquals(List.of(join), answer("register", 0).children());
    assertEquals("", result(state));
    assertEquals(List.of(joined), news);

    link.relay(Element.of("epoch"));

    assertEquals(List.of(Element.of("epoch")), answer(LrmdProtocol.RELAY, 0).children());
  }

  @Test
  void aWatchReceivesItsNotificationsUntilItEnds() throws Exception {
    registerWithWatches();
    List<Element> received = new CopyOnWriteArrayList<>();
    Element hint = Element.of("lrmd_notify", LrmdProtocol.WATCH, "web");

    link.watch("web", DUMMY, received::add);
    assertEquals("Dummy", answer(LrmdProtocol.WATCH, 0).attribute("lrmd_type", ""));
    far.send(hint);
    far.send(hint.with(LrmdProtocol.WATCH, "db"));
    assertNothingMoreWasSent();
    link.unwatch("db");
    link.unwatch("web");
    assertEquals("web", answer(LrmdProtocol.UNWATCH, 0).attribute(LrmdProtocol.RESOURCE, ""));
    far.send(hint);
    assertNothingMoreWasSent();

    assertEquals(List.of(hint), received);
  }

  @Test
  void aNodeWithoutWatchesIsNotAskedForOne() throws Exception {
    register();

    link.watch("web", DUMMY, _ -> {});

    assertNothingMoreWasSent();
  }

  @Test
  void atTheLimitOfWatchesOnlyAKnownOneIsRenewed() throws Exception {
    registerWithWatches();
    for (int i = 0; i < 1000; i++) {
      link.watch("web" + i, DUMMY, _ -> {});
      assertTrue(far.read().isPresent());
    }

    link.watch("db", DUMMY, _ -> {});
    link.watch("web7", DUMMY, _ -> {});

    assertEquals("web7", answer(LrmdProtocol.WATCH, 0).attribute(LrmdProtocol.RESOURCE, ""));
  }

  /** Begins an operation whose result is overdue at once. Its order is the next request. */
  private Future<Optional<Element>> overdue(Duration queued) throws Exception {
    register();
    RemoteExecutorConnection.Operation start =
        new RemoteExecutorConnection.Operation(
            "web", DUMMY, "start", Element.of("attributes"), FarEnd.PATIENCE);
    Future<Optional<Element>> done = aside(() -> link.execute(start, queued, Duration.ZERO));
    answer("lrmd_rsc_register", 0);
    return done;
  }

  private void assertAwaited(Future<Optional<Element>> done, String token) throws Exception {
    answer("lrmd_rsc_poke", 0);
    Element secondPoke = far.read().orElseThrow();
    Element end = Element.of("lrmd_notify", LrmdProtocol.TOKEN, token);
    far.send(end);
    far.send(reply(secondPoke, 0));
    assertEquals(Optional.of(end), result(done));
  }

  /** Afterwards the link has also read all that was sent to it. */
  private void assertNothingMoreWasSent() throws Exception {
    Future<Boolean> poked =
        aside(() -> {
          link.poke(FarEnd.PATIENCE);
          return true;
        });
    answer("lrmd_rsc_poke", 0);
    assertTrue(result(poked));
  }

  private void registerWithWatches() throws Exception {
    Future<String> state = aside(() -> link.register("n1", tunnel::add));
    far.send(reply(far.read().orElseThrow(), 0).with(LrmdProtocol.WATCH, "true"));
    assertEquals("", result(state));
  }

  private void register() throws Exception {
    Future<String> state = aside(() -> link.register("n1", tunnel::add));
    answer("register", 0);
    assertEquals("", result(state));
  }

  private Future<Optional<Element>> start(AgentName agent) {
    Element parameters = Element.of("attributes", "port", "80");
    return aside(() ->
        link.execute(
            new RemoteExecutorConnection.Operation(
                "web", agent, "start", parameters, Duration.ofMinutes(2))));
  }

  private void finish(Future<Optional<Element>> done) throws Exception {
    String token = answer("lrmd_rsc_exec", 1).attribute(LrmdProtocol.TOKEN, "");
    far.send(Element.of("lrmd_notify", LrmdProtocol.TOKEN, token));
    assertTrue(result(done).isPresent());
  }

  /** Answers the next request, and returns its data. */
  private Element answer(String operation, int code) throws IOException {
    Element request = far.read().orElseThrow();
    assertEquals(operation, request.attribute(LrmdProtocol.OPERATION, ""));
    far.send(reply(request, code));
    return request.at("lrmd_calldata", "lrmd_rsc").orElse(request);
  }

  private static Element reply(Element request, int code) {
    return Element.of(
            "lrmd_reply",
            LrmdProtocol.TYPE,
            "reply",
            LrmdProtocol.ID,
            request.attribute(LrmdProtocol.ID, ""))
        .with("lrmd_rc", Integer.toString(code));
  }
}
