package io.systole.remote;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/** TLS with a certificate on each side. Any certificate signed by the authority is accepted. */
public record CertificateHandshake(SSLContext context) implements Handshake {
  @Override
  public Streams connect(Socket socket) throws IOException {
    return shake(socket, true);
  }

  @Override
  public Streams accept(Socket socket) throws IOException {
    return shake(socket, false);
  }

  private Streams shake(Socket socket, boolean client) throws IOException {
    SSLSocket tls =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(
                    socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true);
    tls.setUseClientMode(client);
    tls.setNeedClientAuth(true);
    try {
      tls.startHandshake();
    } catch (SSLHandshakeException e) {
      if (e.getCause() instanceof GeneralSecurityException) {
        throw new RejectedException("its certificate is not accepted: " + e.getMessage(), e);
      }
      throw e;
    }
    return new Streams(tls.getInputStream(), tls.getOutputStream());
  }
}
