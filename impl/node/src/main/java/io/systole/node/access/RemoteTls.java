package io.systole.node.access;

import com.google.common.base.Splitter;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.config.RemoteNodeTrust;
import io.systole.posix.PrivateFiles;
import io.systole.remote.CertificateHandshake;
import io.systole.remote.Handshake;
import io.systole.remote.SharedKeyHandshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Sets up TLS for connections from other machines. Both sides show a certificate, so a client needs
 * one from the configured authority before it can try a password. TLS without certificates can be
 * configured too. It protects against eavesdropping, but not against a man in the middle.
 */
public final class RemoteTls {

  private static final int BACKLOG = 64;
  private static final char[] IN_MEMORY = new char[0];
  private static final String DISABLED = "jdk.tls.disabledAlgorithms";
  private static final String ANONYMOUS = "anon";

  private RemoteTls() {}

  public static ServerSocket listen(NodeConfiguration.Remote remote, int port) throws IOException {
    InetAddress address = InetAddress.getByName(remote.address());
    try {
      if (remote.anonymous()) {
        return anonymous(address, port);
      }
      if (remote.certificates().isEmpty()) {
        throw new IOException("<remote> has no certificate, key and ca, and is not anonymous");
      }
      return new RenewingServer(
          new ReloadingSslContext(remote.certificates().get()), address, port);
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificates can't be used: " + e.getMessage(), e);
    }
  }

  /**
   * Enables the cipher suites without certificates, which the JDK disables by default. Must be
   * called before this process first uses TLS. A socket still has to select these suites.
   */
  public static void allowAnonymous() {
    Security.setProperty(
        DISABLED,
        Splitter.on(',')
            .trimResults()
            .splitToStream(Security.getProperty(DISABLED))
            .filter(algorithm -> !algorithm.equals(ANONYMOUS))
            .collect(Collectors.joining(", ")));
  }

  private static ServerSocket anonymous(InetAddress address, int port)
      throws IOException, GeneralSecurityException {
    if (Splitter.on(',')
        .trimResults()
        .splitToStream(Security.getProperty(DISABLED))
        .anyMatch(name -> name.equals("DiffieHellman") || name.equals("DH"))) {
      throw new IOException(
          "anonymous TLS needs Diffie-Hellman, which "
              + DISABLED
              + " in this JDK's java.security forbids; use certificates");
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, null, null);
    SSLServerSocket server = server(context, address, port);
    server.setEnabledProtocols(new String[] {"TLSv1.2"});
    server.setEnabledCipherSuites(
        Arrays.stream(server.getSupportedCipherSuites())
            .filter(suite -> suite.startsWith("TLS_DH_anon_WITH_AES_") && suite.contains("_GCM_"))
            .toArray(String[]::new));
    return server;
  }

  private static SSLServerSocket server(SSLContext context, InetAddress address, int port)
      throws IOException {
    return (SSLServerSocket)
        context.getServerSocketFactory().createServerSocket(port, BACKLOG, address);
  }

  /**
   * Creates a TLS context from the files. The context presents this node's certificate, and trusts
   * peers whose certificates the configured authority has signed.
   */
  public static SSLContext context(NodeConfiguration.Certificates files)
      throws IOException, GeneralSecurityException {
    KeyStore own = empty();
    List<X509Certificate> chain = PemFiles.certificates(files.certificate());
    own.setKeyEntry(
        "own",
        PemFiles.key(files.key(), chain.getFirst()),
        IN_MEMORY,
        chain.toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(own, IN_MEMORY);
    KeyStore trusted = empty();
    int number = 0;
    for (Certificate authority : PemFiles.certificates(files.authority())) {
      trusted.setCertificateEntry("ca" + number++, authority);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static KeyStore empty() throws IOException, GeneralSecurityException {
    // JKS suffices in memory. PKCS12 would spend 50 ms per connection on protecting the key.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, IN_MEMORY);
    return store;
  }

  /**
   * Prepares the TLS handshake between a cluster node and a remote node. Each call rereads the key
   * or certificate files.
   */
  public static Handshake handshake(RemoteNodeTrust trust) throws Handshake.RejectedException {
    if (trust.certificates().isEmpty()) {
      Handshake shared = SharedKeyHandshake.read(trust.keyFile());
      checkMode(trust.keyFile());
      return shared;
    }
    try {
      return new CertificateHandshake(context(trust.certificates().get()));
    } catch (IOException | GeneralSecurityException e) {
      throw new Handshake.RejectedException("the certificates can't be used: " + e, e);
    }
  }

  /** Refuses a key file that is not private: the key grants root access to all remote nodes. */
  private static void checkMode(Path key) throws Handshake.RejectedException {
    Optional<String> exposure;
    try {
      exposure = PrivateFiles.exposure(key);
    } catch (IOException e) {
      throw new Handshake.RejectedException("the mode of the key " + key + " can't be read", e);
    }
    if (exposure.isPresent()) {
      throw new Handshake.RejectedException("the key is not used, since " + exposure.get(), null);
    }
  }

  /** A TLS server socket that picks up renewed certificates for each new connection. */
  private static final class RenewingServer extends ServerSocket {

    private final ReloadingSslContext context;

    RenewingServer(ReloadingSslContext context, InetAddress address, int port) throws IOException {
      super(port, BACKLOG, address);
      this.context = context;
    }

    @Override
    public Socket accept() throws IOException {
      Socket plain = super.accept();
      try {
        SSLSocket tls =
            (SSLSocket) context.get().getSocketFactory().createSocket(plain, null, true);
        tls.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        tls.setNeedClientAuth(true);
        return tls;
      } catch (IOException e) {
        plain.close();
        throw e;
      }
    }
  }
}
