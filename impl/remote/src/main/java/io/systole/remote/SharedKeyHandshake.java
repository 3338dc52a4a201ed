package io.systole.remote;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Vector;
import org.bouncycastle.tls.AbstractTlsClient;
import org.bouncycastle.tls.AbstractTlsServer;
import org.bouncycastle.tls.AlertDescription;
import org.bouncycastle.tls.BasicTlsPSKExternal;
import org.bouncycastle.tls.CipherSuite;
import org.bouncycastle.tls.PRFAlgorithm;
import org.bouncycastle.tls.ProtocolVersion;
import org.bouncycastle.tls.PskKeyExchangeMode;
import org.bouncycastle.tls.TlsAuthentication;
import org.bouncycastle.tls.TlsClientProtocol;
import org.bouncycastle.tls.TlsCredentials;
import org.bouncycastle.tls.TlsFatalAlert;
import org.bouncycastle.tls.TlsFatalAlertReceived;
import org.bouncycastle.tls.TlsPSKExternal;
import org.bouncycastle.tls.TlsServerProtocol;
import org.bouncycastle.tls.crypto.impl.bc.BcTlsCrypto;

/** TLS 1.3 with a pre-shared key. */
@SuppressWarnings({"JdkObsolete", "rawtypes"}) // the library's interfaces have raw vectors
public final class SharedKeyHandshake implements Handshake {
  /** The longest key that TLS can carry. */
  private static final int MAX_KEY_BYTES = 65_535;

  private static final String IDENTITY = "lrmd";

  private final byte[] key;

  private SharedKeyHandshake(byte[] key) {
    this.key = key;
  }

  /** Takes all bytes of a file as the key. */
  public static Handshake read(Path file) throws RejectedException {
    byte[] key;
    try (InputStream in = Files.newInputStream(file)) {
      key = in.readNBytes(MAX_KEY_BYTES + 1);
    } catch (IOException e) {
      throw new RejectedException(
          "the key "
              + file
              + " can't be read; copy the same key to all cluster nodes and remote nodes",
          e);
    }
    if (key.length == 0 || key.length > MAX_KEY_BYTES) {
      throw new RejectedException(
          "the key " + file + " must have 1 to " + MAX_KEY_BYTES + " bytes", null);
    }
    return new SharedKeyHandshake(key);
  }

  @Override
  public Streams connect(Socket socket) throws IOException {
    TlsClientProtocol tls =
        new TlsClientProtocol(socket.getInputStream(), socket.getOutputStream());
    try {
      tls.connect(new Client());
    } catch (TlsFatalAlertReceived e) {
      if (e.getAlertDescription() == AlertDescription.illegal_parameter
          || e.getAlertDescription() == AlertDescription.decrypt_error) {
        throw new RejectedException("it has another key; copy the same key to all nodes", e);
      }
      throw e;
    }
    return new Streams(tls.getInputStream(), tls.getOutputStream());
  }

  @Override
  public Streams accept(Socket socket) throws IOException {
    TlsServerProtocol tls =
        new TlsServerProtocol(socket.getInputStream(), socket.getOutputStream());
    tls.accept(new Server());
    return new Streams(tls.getInputStream(), tls.getOutputStream());
  }

  private static BcTlsCrypto crypto() {
    return new BcTlsCrypto(new SecureRandom());
  }

  /** Only cipher suites with SHA-256, since TLS 1.3 ties a pre-shared key to one hash function. */
  private static int[] suites() {
    return new int[] {CipherSuite.TLS_CHACHA20_POLY1305_SHA256, CipherSuite.TLS_AES_128_GCM_SHA256};
  }

  private TlsPSKExternal sharedKey() {
    return new BasicTlsPSKExternal(
        IDENTITY.getBytes(StandardCharsets.UTF_8),
        crypto().createSecret(key),
        PRFAlgorithm.tls13_hkdf_sha256);
  }

  private final class Client extends AbstractTlsClient {
    Client() {
      super(crypto());
    }

    @Override
    protected ProtocolVersion[] getSupportedVersions() {
      return ProtocolVersion.TLSv13.only();
    }

    @Override
    protected int[] getSupportedCipherSuites() {
      return suites();
    }

    /**
     * Offers the key exchange both with and without Diffie-Hellman. The latter lacks forward
     * secrecy, but a system's crypto policy may leave pacemaker-remoted no other choice.
     */
    @Override
    public short[] getPskKeyExchangeModes() {
      return new short[] {PskKeyExchangeMode.psk_dhe_ke, PskKeyExchangeMode.psk_ke};
    }

    @Override
    public Vector getExternalPSKs() {
      return new Vector<>(List.of(sharedKey()));
    }

    @Override
    public TlsAuthentication getAuthentication() throws IOException {
      throw new RejectedException("it shows a certificate, and this node has a key", null);
    }
  }

  private final class Server extends AbstractTlsServer {
    Server() {
      super(crypto());
    }

    @Override
    protected ProtocolVersion[] getSupportedVersions() {
      return ProtocolVersion.TLSv13.only();
    }

    @Override
    protected int[] getSupportedCipherSuites() {
      return suites();
    }

    @Override
    public TlsPSKExternal getExternalPSK(Vector identities) {
      return sharedKey();
    }

    /** Refuses the client. Called only if the client has not proved that it has the shared key. */
    @Override
    public TlsCredentials getCredentials() throws IOException {
      throw new TlsFatalAlert(AlertDescription.decrypt_error);
    }
  }
}
