package io.systole.daemons.coordination;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.remote.TestCertificates;
import io.systole.node.access.RemoteTls;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdPortTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final MemoryCluster bus = new MemoryCluster();

  @Test
  void aTakenPortIsOpenedLaterAndEachClientNeedsACertificate(@TempDir Path folder)
      throws Exception {
    TestCertificates certificates = TestCertificates.make(folder, "node", "next");
    ServerSocket other = new ServerSocket(0, 1, LOOPBACK);
    int number = other.getLocalPort();
    String element =
        "<coordination port='%d' certificate='../node.crt' key='../node.key' ca='../node.crt'/>"
            .formatted(number);
    try (other;
        StoreNode node = new StoreNode(bus, "n1", folder, element)) {
      EtcdPort port = open(node);
      node.timers().await("etcd interface");
      assertTrue(node.onLoop(() -> condition(port).attribute("closed-port").isPresent()));
      other.close();
      node.timers().end("etcd interface");
      assertTrue(node.onLoop(() -> true));
      assertEquals(
          "HTTP/1.1 200", version(RemoteTls.context(certificates.of("node", "node")), number));
      SSLContext anonymous = trusting(folder.resolve("node.crt"));
      assertThrows(IOException.class, () -> version(anonymous, number));

      certificates.replace("node", "next");
      assertEquals(
          "HTTP/1.1 200", version(RemoteTls.context(certificates.of("next", "next")), number));
      assertEquals(Optional.empty(), node.onLoop(() -> condition(port)).attribute("closed-port"));
      port.close();
    }
  }

  @Test
  void usersWithoutAccountsKeepThePortClosed(@TempDir Path folder) throws Exception {
    int number;
    try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
      number = free.getLocalPort();
    }
    String element =
        "<coordination port='%d'><user name='patroni' prefix='/a'/></coordination>"
            .formatted(number);
    try (StoreNode node = new StoreNode(bus, "n1", folder, element)) {
      EtcdPort port = open(node);
      node.timers().await("etcd interface");
      try (ServerSocket stillFree = new ServerSocket(number, 1, LOOPBACK)) {
        assertTrue(stillFree.isBound());
      }
      port.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"node, '', 200", "node, /a, 403", "other, '', 400"})
  void theNameInACertificateIsAUser(String user, String prefix, int status, @TempDir Path folder)
      throws Exception {
    TestCertificates certificates = TestCertificates.make(folder, "node");
    int number;
    try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
      number = free.getLocalPort();
    }
    String element =
        "<coordination port='%d' certificate='../node.crt' key='../node.key' ca='../node.crt'>"
                .formatted(number)
            + "<user name='%s' login='certificate' prefix='%s'/></coordination>"
                .formatted(user, prefix);
    try (StoreNode node = new StoreNode(bus, "n1", folder, element)) {
      EtcdPort port = open(node);
      assertTrue(node.onLoop(() -> true));
      assertEquals(
          "HTTP/1.1 " + status,
          ask(
              RemoteTls.context(certificates.of("node", "node")),
              number,
              "POST /v3/maintenance/defragment"));
      port.close();
    }
  }

  private static Element condition(EtcdPort port) {
    return port.describe(Element.of("store"));
  }

  private static EtcdPort open(StoreNode node) {
    EtcdPort port =
        new EtcdPort(node.context, node.configuration().coordination().orElseThrow(), node.calls);
    node.context.loop().execute(port::open);
    return port;
  }

  private static String version(SSLContext client, int port) throws IOException {
    return ask(client, port, "GET /version");
  }

  private static String ask(SSLContext client, int port, String request) throws IOException {
    try (Socket socket = client.getSocketFactory().createSocket(LOOPBACK, port)) {
      socket.setSoTimeout((int) Timeouts.HANG.toMillis());
      socket.getOutputStream().write((request + " HTTP/1.1\r\n\r\n").getBytes(US_ASCII));
      byte[] status = new byte["HTTP/1.1 200".length()];
      new DataInputStream(socket.getInputStream()).readFully(status);
      return new String(status, US_ASCII);
    }
  }

  private static SSLContext trusting(Path certificate) throws Exception {
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(certificate)) {
      trusted.setCertificateEntry(
          "node", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
