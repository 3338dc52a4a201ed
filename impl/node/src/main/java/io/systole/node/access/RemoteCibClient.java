package io.systole.node.access;

import io.systole.node.config.NodeConfiguration;
import io.systole.remote.PacemakerFrames;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A client's TCP connection to the port at which a CIB manager serves other machines. */
public final class RemoteCibClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String AWAITS_REPLY = "4096";

  private final Socket socket;
  private long sent;

  private RemoteCibClient(Socket socket) {
    this.socket = socket;
  }

  /**
   * Connects, with TLS if there are certificates. The server's certificate must then be signed by
   * the authority in {@code certificates}.
   */
  public static RemoteCibClient connect(
      InetSocketAddress server, Optional<NodeConfiguration.Certificates> certificates)
      throws IOException {
    Socket socket;
    try {
      socket =
          certificates.isEmpty()
              ? new Socket()
              : RemoteTls.context(certificates.get()).getSocketFactory().createSocket();
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificates can't be used: " + e.getMessage(), e);
    }
    try {
      if (socket instanceof SSLSocket secure) {
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
      }
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(server, TIMEOUT_MILLIS);
      return new RemoteCibClient(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Whether the server accepts the password. */
  public boolean logIn(String user, String password) throws IOException {
    return exchange(
            Element.of("cib_command", "op", "authenticate", "user", user, "password", password))
        .isPresent();
  }

  /** Sends a command about the whole CIB and returns its {@code <cib-reply>}. */
  public Element call(String operation, Optional<Element> data) throws IOException {
    Element.Builder command =
        Element.builder("cib_command")
            .attributes("t", "cib", "cib_op", operation)
            .attribute("cib_callopt", AWAITS_REPLY)
            .attribute("cib_callid", sent + 1);
    data.ifPresent(document -> command.child(Element.of("cib_calldata").plus(document)));
    return exchange(command.build())
        .orElseThrow(() -> new EOFException("the connection has ended"));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private Optional<Element> exchange(Element message) throws IOException {
    PacemakerFrames.write(socket.getOutputStream(), ++sent, message);
    return PacemakerFrames.read(socket.getInputStream(), XmlLimits.FILE);
  }
}
