package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.daemons.messaging.ConfiguredEngineFactory;
import io.systole.daemons.remote.TestCertificates;
import io.systole.daemons.runtime.NodeStartState;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.AgentName;
import io.systole.node.access.RemoteTls;
import io.systole.remote.CertificateHandshake;
import io.systole.remote.Handshake;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.MessageChannel;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.remote.SharedKeyHandshake;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code systoled remote} on loopback, and a link that plays the cluster. */
@Timeout(Timeouts.HANG_SECONDS)
class RemoteExecutorTest {
  @TempDir Path folder;
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private InetSocketAddress serve(String trust) throws Exception {
    InetSocketAddress address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = (InetSocketAddress) free.getLocalSocketAddress();
    }
    Path agent =
        Files.writeString(
            Files.createDirectories(folder.resolve("resource.d/test")).resolve("Exits"),
            "#!/bin/sh\nexit $OCF_RESKEY_code\n");
    assertTrue(agent.toFile().setExecutable(true));
    String elements =
        "<engine type='remote' address='127.0.0.1' port='%s'/><agents ocf='.'/><remote-nodes %s/>"
            .formatted(address.getPort(), trust);
    RoleNode node =
        new RoleNode(NodeSettings.write(folder, "far", elements), new ConfiguredEngineFactory());
    open.add(node.start(() -> new RemoteExecutorRole(() -> {})));
    open.add(() -> assertEquals(List.of(), node.failures().waiting()));
    return address;
  }

  private Handshake key(String name) throws IOException {
    Path file = Files.writeString(folder.resolve(name), name.repeat(20));
    return SharedKeyHandshake.read(
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----")));
  }

  private RemoteExecutorConnection connect(InetSocketAddress address, Handshake handshake)
      throws IOException {
    RemoteExecutorConnection link =
        RemoteExecutorConnection.connect(address, handshake, Timeouts.HANG);
    open.add(() -> link.close("the test is over"));
    link.register("test", _ -> {});
    return link;
  }

  private static AgentResult run(RemoteExecutorConnection link, String type) throws IOException {
    return RemoteAgentResults.read(
        link.execute(
                new RemoteExecutorConnection.Operation(
                    "web",
                    AgentName.ocf("test", type),
                    "monitor",
                    Element.of("attributes", "code", "7"),
                    Timeouts.HANG))
            .orElseThrow());
  }

  @Test
  void aKeyThatEverybodyCanReadIsRefused() throws Exception {
    Handshake _ = key("open");
    Files.setPosixFilePermissions(
        folder.resolve("open"), PosixFilePermissions.fromString("rw-r--r--"));

    Exception refusal = assertThrows(RoleException.class, () -> serve("key-file='open'"));

    assertTrue(String.valueOf(refusal.getMessage()).contains("chmod o-rwx"));
  }

  @Test
  void silentConnectionsKeepNobodyOut() throws Exception {
    Handshake right = key("right");
    InetSocketAddress address = serve("key-file='right'");
    for (int i = 0; i < 200; i++) {
      Socket silent = new Socket();
      open.add(silent);
      silent.connect(address);
    }

    assertEquals(7, run(connect(address, right), "Exits").exitCode());
  }

  @Test
  void aStartStateIsReadAndSetsStandby() throws Exception {
    Handshake key = key("key");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            Socket socket = server.accept();
            MessageChannel channel = MessageChannel.open(socket, key.accept(socket));
            Element welcome =
                Element.of("lrmd_reply", "lrmd_rc", "0", "node_start_state", "standby");
            channel.receive(
                request -> channel.send("reply", request.attribute(LrmdProtocol.ID, ""), welcome));
            return true;
          }));
      RemoteExecutorConnection link =
          RemoteExecutorConnection.connect(
              (InetSocketAddress) server.getLocalSocketAddress(), key, Timeouts.HANG);
      open.add(() -> link.close("the test is over"));
      assertEquals("standby", link.register("test", _ -> {}));
    }

    Element first = startEntry(Element.of("configuration"), "on");
    Element listed = Element.of("configuration").plus(Element.of("nodes").plus(first));
    assertEquals("remote", first.attribute("type", ""));
    assertEquals(
        Xml.write(first).replace("\"on\"", "\"off\""), Xml.write(startEntry(listed, "off")));
  }

  private static Element startEntry(Element configuration, String standby) {
    return NodeStartState.change(RemoteStartState.entry(configuration, "far"), standby)
        .at("modify", "node")
        .orElseThrow();
  }

  @Test
  void onlyTheKeyAdmitsAndTheLastClientHoldsTheNode() throws Exception {
    Handshake right = key("right");
    InetSocketAddress address = serve("key-file='right'");
    RemoteExecutorConnection first = connect(address, right);
    assertThrows(Handshake.RejectedException.class, () -> connect(address, key("wrong")));
    assertEquals(7, run(first, "Exits").exitCode());

    RemoteExecutorConnection second = connect(address, right);
    assertThrows(IOException.class, () -> run(first, "Exits"));
    assertEquals(OperationStatus.NOT_INSTALLED, run(second, "Missing").status());
  }

  @Test
  void certificatesAreCheckedBothWays() throws Exception {
    TestCertificates made = TestCertificates.make(folder, "far", "near");
    InetSocketAddress address = serve("certificate='far.crt' key='far.key' ca='near.crt'");
    assertEquals(
        7,
        run(
                connect(
                    address, new CertificateHandshake(RemoteTls.context(made.of("near", "far")))),
                "Exits")
            .exitCode());
    for (String both : List.of("near", "far")) {
      assertThrows(
          IOException.class,
          () -> connect(address, new CertificateHandshake(RemoteTls.context(made.of(both, both)))));
    }
    assertThrows(IOException.class, () -> connect(address, key("any")));
  }

  /** A mock of 3.0: a newer version in its welcome, news before replies, and then silence. */
  @Test
  void aNewerPacemakerIsUnderstoodAndItsSilenceEndsTheLink() throws Exception {
    Handshake key = key("key");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            Socket socket = server.accept();
            MessageChannel channel = MessageChannel.open(socket, key.accept(socket));
            channel.receive(request -> answerAsVersion3(channel, request));
            return true;
          }));
      RemoteExecutorConnection link =
          connect((InetSocketAddress) server.getLocalSocketAddress(), key);
      assertEquals(8, run(link, "Any").exitCode());
      assertThrows(IOException.class, () -> link.poke(Duration.ZERO));
      assertEquals("no answer within 0 ms", link.ended().resultNow());
    }
  }

  private static void answerAsVersion3(MessageChannel channel, Element request) {
    String operation = request.attribute(LrmdProtocol.OPERATION, "");
    if (!operation.equals("lrmd_rsc_poke")) {
      String token =
          request
              .at("lrmd_calldata", "lrmd_rsc")
              .flatMap(data -> data.attribute(LrmdProtocol.TOKEN))
              .orElse("");
      channel.send(
          "notify",
          "0",
          Element.of(
              "lrmd_notify",
              LrmdProtocol.OPERATION,
              operation,
              LrmdProtocol.TOKEN,
              token,
              "lrmd_exec_rc",
              "8"));
      channel.send(
          "reply",
          request.attribute(LrmdProtocol.ID, ""),
          Element.of("lrmd_reply", "lrmd_rc", "0", "lrmd_protocol_version", "1.2", "uptime", "5"));
    }
  }
}
