package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.ipc.IpcRequest;
import io.systole.node.access.LoginThrottle;
import io.systole.node.access.RemoteAccounts;
import io.systole.node.access.RemoteTls;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import io.systole.remote.PacemakerFrames;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.logging.Logger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A TLS client must show a certificate that the node's authority has signed. */
@Timeout(Timeouts.HANG_SECONDS)
final class RemoteTlsTest {

  private static final Element LOGIN =
      Element.of("cib_command", "op", "authenticate", "user", "ann", "password", "pw");

  @TempDir private Path folder;
  private TestCertificates certificates;
  private RemoteListener listener;

  /** Whether this or another test of this process comes first to TLS must not matter. */
  @BeforeAll
  static void allowAnonymous() {
    RemoteTls.allowAnonymous();
  }

  @BeforeEach
  void prepare() throws Exception {
    certificates = TestCertificates.make(folder, "server", "client", "stranger");
    PrivateFiles.write(folder.resolve("accounts"), QuickAccounts.line("ann", "pw") + "\n");
    listen(Timeouts.HANG);
  }

  private void listen(Duration limit) throws Exception {
    Path accounts = folder.resolve("accounts");
    ServerSocket server =
        RemoteTls.listen(
            new NodeConfiguration.Remote(
                "127.0.0.1", accounts, false, Optional.of(certificates.of("server", "client"))),
            0);
    listener =
        RemoteListener.start(
            server,
            new RemoteSession.Shared(
                new RemoteLogin(
                    new RemoteAccounts(accounts),
                    new LoginThrottle(System::nanoTime),
                    limit,
                    Logger.getAnonymousLogger()),
                RemoteTlsTest::answer,
                _ -> {},
                new OlderCibVersionEmulator(),
                Logger.getAnonymousLogger()));
  }

  @AfterEach
  void close() {
    listener.close();
  }

  @Test
  void aClientWithACertificateLogsInAndAsks() throws Exception {
    try (SSLSocket socket = connect(certificates.of("client", "server"))) {
      assertEquals("cib_result", ask(socket, LOGIN).name());
      Element reply =
          ask(
              socket,
              Element.of("cib_command", "cib_op", "cib_query", "cib_section", "nodes")
                  .with("cib_callid", "7"));
      assertEquals("0", reply.attribute("cib_rc", ""));
      assertEquals("7", reply.attribute("cib_callid", ""));
      assertEquals("ann", reply.at("cib_calldata", "nodes").orElseThrow().attribute("for", ""));
    }
  }

  @Test
  void theNextClientGetsARenewedCertificate() throws Exception {
    certificates.replace("server", "stranger");
    try (SSLSocket socket = connect(certificates.of("client", "stranger"))) {
      assertEquals("cib_result", ask(socket, LOGIN).name());
    }
  }

  @Test
  void aStrangersCertificateIsRefused() throws Exception {
    try (SSLSocket socket = connect(certificates.of("stranger", "server"))) {
      assertThrows(IOException.class, () -> ask(socket, LOGIN));
    }
  }

  @Test
  void aServerThatTheClientDoesNotKnowIsLeft() throws Exception {
    try (SSLSocket socket = connect(certificates.of("client", "stranger"))) {
      assertThrows(IOException.class, () -> ask(socket, LOGIN));
    }
  }

  @Test
  void aPrivateKeyThatEveryoneCanReadIsNotUsed() throws Exception {
    NodeConfiguration.Certificates files = certificates.of("server", "client");
    Files.setPosixFilePermissions(files.key(), PosixFilePermissions.fromString("rw-r--r--"));
    NodeConfiguration.Remote remote =
        new NodeConfiguration.Remote(
            "127.0.0.1", folder.resolve("accounts"), false, Optional.of(files));
    IOException refused = assertThrows(IOException.class, () -> RemoteTls.listen(remote, 0));
    String reason = String.valueOf(refused.getMessage());
    assertTrue(reason.contains("rw-r--r--"), reason);
    assertTrue(reason.contains("chmod o-rwx " + files.key()), reason);
  }

  /** The limit of a login begins with the connection, and not with the end of the handshake. */
  @Test
  void whoDoesNotFinishTheHandshakeIsClosed() throws Exception {
    listener.close();
    listen(Duration.ZERO);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
      socket.getOutputStream().write(HexFormat.of().parseHex("160303004001"));
      assertTrue(isEnded(socket));
    }
  }

  private static boolean isEnded(Socket socket) {
    try {
      return socket.getInputStream().readAllBytes().length < 100;
    } catch (IOException e) {
      // The end may also be seen as a reset.
      return true;
    }
  }

  /** Stands in for the CIB manager, and replies with the name of the requesting user. */
  private static void answer(IpcRequest request) {
    request.reply(Element.of("nodes", "for", request.peer().credentials().user()));
  }

  private static Element ask(SSLSocket socket, Element message) throws IOException {
    PacemakerFrames.write(socket.getOutputStream(), 1, message);
    return PacemakerFrames.read(socket.getInputStream(), XmlLimits.MESSAGE)
        .orElseThrow(() -> new IOException("the connection ended"));
  }

  private SSLSocket connect(NodeConfiguration.Certificates files) throws Exception {
    return (SSLSocket)
        RemoteTls.context(files)
            .getSocketFactory()
            .createSocket(InetAddress.getLoopbackAddress(), listener.port());
  }
}
