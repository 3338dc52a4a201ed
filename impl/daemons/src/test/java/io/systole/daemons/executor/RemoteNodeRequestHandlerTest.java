package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.PlayedRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.ExecutorState;
import io.systole.remote.Handshake;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.MessageChannel;
import io.systole.remote.PacemakerFrames;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of cluster nodes to a remote node, without a network and with played agents. */
class RemoteNodeRequestHandlerTest {

  private static final Element REGISTER =
      Element.of("lrmd_command", LrmdProtocol.OPERATION, "register");
  private static final Epoch EPOCH = new Epoch(1, new NodeName("n2"));
  private static final Element JOIN = RelayMessages.join(EPOCH.coordinator(), EPOCH, 0);

  private final List<MessageChannel> channels = new ArrayList<>();

  @TempDir private Path folder;

  private ManualNode node;
  private PlayedAgents agents;
  private RemoteExecutor executor;
  private RemoteNodeRequestHandler requests;

  @BeforeEach
  void start() throws Exception {
    node =
        new ManualNode(
            folder,
            NodeSettings.engine(1)
                + "<agents><variable name='PCMK_node_start_state' value='standby'/></agents>");
    agents = new PlayedAgents(node);
    executor = new RemoteExecutor(agents.context());
    requests = new RemoteNodeRequestHandler(node, () -> {}, executor);
  }

  @AfterEach
  void stop() {
    requests.close();
    channels.forEach(channel -> channel.close("the test is over"));
  }

  @Test
  void onlyTheReplyToARegistrationHasTheStartStateAndOffersWatches() throws Exception {
    Client client = new Client();

    Element welcome = client.ask(REGISTER);
    Element poked = client.ask(command("lrmd_rsc_poke", "web"));

    assertEquals("standby", welcome.attribute(LrmdProtocol.START_STATE, ""));
    assertTrue(welcome.has(LrmdProtocol.WATCH));
    assertFalse(
        poked.has(LrmdProtocol.START_STATE) || poked.has(LrmdProtocol.WATCH), poked::toString);
  }

  @Test
  void aJoinedHostReachesTheExecutorAndMakesNoSingleCalls() throws Exception {
    Client client = joined();
    assertEquals(0, client.code(command("lrmd_rsc_register", "web")));
    assertEquals(-95, client.code(command("lrmd_rsc_exec", "web")));

    client.send(relay(RelayMessages.request(5, Element.of("unknown"))));

    assertEquals("5", client.next().child(RelayMessages.REPLY).orElseThrow().id());
  }

  @Test
  void aRelayedMessageWithoutAJoinEndsTheConnection() throws Exception {
    Client client = holder();

    client.send(relay(RelayMessages.under(EPOCH, RelayMessages.EPOCH)));

    assertTrue(client.channel.ended().resultNow().contains("comes without a join"));
  }

  @Test
  void aHolderWithoutAJoinEndsTheFormerJoin() throws Exception {
    Client _ = joined();

    Client _ = holder();

    assertFalse(executor.hasJoinedHost());
  }

  @Test
  void aRefusedJoinEndsTheFormerJoin() throws Exception {
    Client _ = joined();

    assertEquals(-22, new Client().code(REGISTER.plus(JOIN.without("epoch"))));

    assertFalse(executor.hasJoinedHost());
  }

  @Test
  void aJoinEndsWithItsConnection() throws Exception {
    joined().disconnect();

    assertFalse(executor.hasJoinedHost());
  }

  @Test
  void aWatchSendsItsSubjectAndItsEnd() throws Exception {
    Client client = holder();
    assertEquals(0, client.code(command(LrmdProtocol.WATCH, "web")));

    agents.watchOf("web").watching("process 7");
    agents.watchOf("web").ended("process 7 has ended");

    assertEquals("process 7", client.next().attribute(LrmdProtocol.SUBJECT, ""));
    assertEquals("process 7 has ended", client.next().attribute(LrmdProtocol.EVIDENCE, ""));
    assertEquals(0, client.code(command(LrmdProtocol.UNWATCH, "web")));
    assertEquals(List.of("web"), agents.unwatched());
  }

  @Test
  void eachWatchEndsOnceWithItsHolder() throws Exception {
    assertEquals(0, holder().code(command(LrmdProtocol.WATCH, "web")));
    Client next = holder();
    assertEquals(List.of("web"), agents.unwatched());
    assertEquals(0, next.code(command(LrmdProtocol.WATCH, "db")));

    next.disconnect();

    assertEquals(List.of("web", "db"), agents.unwatched());
  }

  @Test
  void theHolderIsNotifiedOfAPause() throws Exception {
    Client client = starting();

    PlayedRequest pause =
        new PlayedRequest(Element.of(OperationTimeoutPauses.REQUEST, "rsc", "web"));
    executor.pauses().requested(pause);
    executor.pauses().closed(pause);

    assertEquals("token", client.next().attribute(LrmdProtocol.PAUSED, ""));
  }

  @Test
  void aCloseKillsTheAgents() throws Exception {
    Client _ = starting();

    requests.close();

    assertEquals(List.of(), agents.running());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lrmd_rsc_register", LrmdProtocol.WATCH})
  @Tag("slow")
  void theNumberOfResourcesIsBounded(String operation) throws Exception {
    Client client = holder();
    int batch = 1000;
    for (int first = 0; first < ExecutorState.MAX_RESOURCES - 1; first += batch) {
      int count = Math.min(batch, ExecutorState.MAX_RESOURCES - 1 - first);
      for (int i = 0; i < count; i++) {
        client.send(command(operation, "web" + (first + i)));
      }
      for (int i = 0; i < count; i++) {
        byte[] _ = client.frame();
      }
    }

    assertEquals(0, client.code(command(operation, "last")));
    assertEquals(-95, client.code(command(operation, "too-many")));
  }

  private Client holder() throws Exception {
    Client client = new Client();
    assertEquals(0, client.code(REGISTER));
    return client;
  }

  private Client joined() throws Exception {
    Client client = new Client();
    assertTrue(client.ask(REGISTER.plus(JOIN)).child(RelayMessages.JOINED).isPresent());
    assertEquals("0", client.next().attribute("lrmd_rc", ""));
    return client;
  }

  private Client starting() throws Exception {
    Client client = holder();
    assertEquals(0, client.code(command("lrmd_rsc_register", "web")));
    assertEquals(1, client.code(command("lrmd_rsc_exec", "web")));
    assertEquals(List.of("web start"), agents.running());
    return client;
  }

  private static Element relay(Element message) {
    return Element.of("lrmd_command", LrmdProtocol.OPERATION, LrmdProtocol.RELAY).plus(message);
  }

  /** Its data suit each operation. */
  private static Element command(String operation, String resource) {
    Element data =
        Element.builder("lrmd_rsc")
            .attributes(LrmdProtocol.RESOURCE, resource, "lrmd_class", "lsb", "lrmd_type", "web")
            .attributes(
                "lrmd_rsc_action", "start", "lrmd_timeout", "1000", LrmdProtocol.TOKEN, "token")
            .build();
    return Element.of("lrmd_command", LrmdProtocol.OPERATION, operation)
        .plus(Element.of("lrmd_calldata").plus(data));
  }

  /** A cluster node, which keeps the frames that are written to it. */
  private final class Client {

    private final BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();
    private final MessageChannel channel;

    Client() throws IOException {
      OutputStream out =
          new ByteArrayOutputStream() {
            @Override
            public void flush() {
              frames.add(toByteArray());
              reset();
            }
          };
      channel =
          MessageChannel.open(
              new Socket(), new Handshake.Streams(InputStream.nullInputStream(), out));
      channels.add(channel);
    }

    void send(Element request) {
      requests.received(channel, request);
      node.driver().settle();
    }

    Element ask(Element request) throws Exception {
      send(request);
      return next();
    }

    int code(Element request) throws Exception {
      return LrmdProtocol.number(ask(request), "lrmd_rc", Integer.MIN_VALUE);
    }

    Element next() throws Exception {
      return PacemakerFrames.read(new ByteArrayInputStream(frame()), XmlLimits.MESSAGE)
          .orElseThrow();
    }

    byte[] frame() throws InterruptedException {
      return Objects.requireNonNull(
          frames.poll(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS), "no frame has come");
    }

    void disconnect() {
      channel.close("the cluster node has failed");
      requests.disconnected(channel);
    }
  }
}
