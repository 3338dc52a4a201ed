package io.systole.remote;

import static io.systole.remote.FarEnd.aside;
import static io.systole.remote.FarEnd.failure;
import static io.systole.remote.FarEnd.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Suppliers;
import io.systole.remote.Handshake.RejectedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERUTCTime;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each end admits the other only with the same key or a trusted certificate. */
class HandshakeTest {

  private static final char[] PASSWORD = {'x'};
  private static final Supplier<KeyStore.PrivateKeyEntry> NEAR =
      Suppliers.memoize(() -> identity("near"));
  private static final Supplier<KeyStore.PrivateKeyEntry> FAR =
      Suppliers.memoize(() -> identity("far"));

  private final FarEnd far = new FarEnd();

  @TempDir private Path folder;

  HandshakeTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    far.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 65_535})
  void theSameKeyConnects(int bytes) throws Exception {
    assertConnects(key("k".repeat(bytes)), key("k".repeat(bytes)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 65_536})
  void aKeyOfAnImpossibleLengthIsRefused(int bytes) {
    assertRejected(
        assertThrows(IOException.class, () -> key("k".repeat(bytes))), "1 to 65535 bytes");
  }

  @Test
  void aMissingKeyIsNamed() {
    assertRejected(
        assertThrows(IOException.class, () -> SharedKeyHandshake.read(folder.resolve("absent"))),
        "absent can't be read");
  }

  @Test
  void anotherKeyIsRejectedByBothEnds() throws Exception {
    Future<Handshake.Streams> accepted = accept(key("right"));

    assertRejected(failureOfConnecting(key("wrong"), FarEnd.PATIENCE), "it has another key");
    assertInstanceOf(IOException.class, failure(accepted));
  }

  /** The alerts are illegal_parameter, decrypt_error and internal_error (RFC 8446, section 6). */
  @ParameterizedTest
  @CsvSource({"47, true", "51, true", "80, false"})
  void onlyAnAlertAboutTheKeyIsARejection(byte alert, boolean rejected) throws Exception {
    Handshake key = key("right");
    Future<RemoteExecutorConnection> link =
        aside(() -> RemoteExecutorConnection.connect(far.address(), key, FarEnd.PATIENCE));

    far.socket().getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 2, alert});

    assertEquals(rejected, failure(link) instanceof RejectedException);
  }

  @Test
  void trustedCertificatesConnect() throws Exception {
    assertConnects(certificates(NEAR, FAR), certificates(FAR, NEAR));
  }

  @Test
  void theClusterRejectsAnUnknownRemoteNode() throws Exception {
    Future<Handshake.Streams> accepted = accept(certificates(FAR, NEAR));

    assertRejected(
        failureOfConnecting(certificates(NEAR, NEAR), FarEnd.PATIENCE),
        "certificate is not accepted");
    assertInstanceOf(IOException.class, failure(accepted));
  }

  @Test
  void theRemoteNodeRejectsAnUnknownCluster() throws Exception {
    Handshake stranger = certificates(NEAR, FAR);
    Future<Handshake.Streams> accepted = accept(certificates(FAR, FAR));
    try (Socket near = far.dial()) {
      Future<Integer> first = aside(() -> stranger.connect(near).in().read());

      assertInstanceOf(IOException.class, failure(accepted));
      assertInstanceOf(IOException.class, failure(first));
    }
  }

  /** The remote node may be starting, so a later attempt can succeed. */
  @Test
  @Tag("slow")
  void aSilentPeerIsGivenUpButNotRejected() throws Exception {
    IOException failure = failureOfConnecting(key("right"), Duration.ofMillis(100));

    assertFalse(failure instanceof RejectedException, failure::toString);
  }

  @Test
  void aPeerThatHangsUpIsReportedAsAFailureOfTls() throws Exception {
    Handshake key = key("right");
    Future<RemoteExecutorConnection> link =
        aside(() -> RemoteExecutorConnection.connect(far.address(), key, FarEnd.PATIENCE));
    far.socket().shutdownOutput();

    assertTrue(String.valueOf(failure(link).getMessage()).startsWith("TLS failed ("));
  }

  private void assertConnects(Handshake client, Handshake server) throws Exception {
    Future<Handshake.Streams> accepted = accept(server);
    try (Socket near = far.dial()) {
      Handshake.Streams streams = client.connect(near);
      streams.out().write(1);
      assertEquals(1, result(accepted).in().read());
      result(accepted).out().write(2);
      assertEquals(2, streams.in().read());
    }
  }

  private static void assertRejected(IOException failure, String reason) {
    assertInstanceOf(RejectedException.class, failure);
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::toString);
  }

  private Future<Handshake.Streams> accept(Handshake server) {
    return aside(() -> {
      Socket socket = far.socket();
      try {
        return server.accept(socket);
      } catch (IOException | RuntimeException e) {
        socket.close();
        throw e;
      }
    });
  }

  private IOException failureOfConnecting(Handshake client, Duration timeout) {
    return assertThrows(
        IOException.class, () -> RemoteExecutorConnection.connect(far.address(), client, timeout));
  }

  private Handshake key(String text) throws IOException {
    return SharedKeyHandshake.read(Files.writeString(folder.resolve("key"), text));
  }

  private static Handshake certificates(
      Supplier<KeyStore.PrivateKeyEntry> own, Supplier<KeyStore.PrivateKeyEntry> trusted)
      throws GeneralSecurityException, IOException {
    KeyStore shown = emptyStore();
    shown.setEntry("own", own.get(), new KeyStore.PasswordProtection(PASSWORD));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(shown, PASSWORD);
    KeyStore authorities = emptyStore();
    authorities.setCertificateEntry("authority", trusted.get().getCertificate());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(authorities);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return new CertificateHandshake(context);
  }

  /** This format derives no key from the password, which would take time. */
  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  /** A key and a certificate that is its own authority. */
  private static KeyStore.PrivateKeyEntry identity(String name) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair pair = generator.generateKeyPair();
      AlgorithmIdentifier algorithm =
          new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
      V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
      fields.setSerialNumber(new ASN1Integer(BigInteger.ONE));
      fields.setSignature(algorithm);
      fields.setIssuer(new X500Name("CN=" + name));
      fields.setSubject(new X500Name("CN=" + name));
      fields.setStartDate(new DERUTCTime("000101000000Z"));
      fields.setEndDate(new DERUTCTime("491231000000Z"));
      fields.setSubjectPublicKeyInfo(
          SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()));
      TBSCertificate content = fields.generateTBSCertificate();
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(pair.getPrivate());
      signature.update(content.getEncoded());
      ASN1Encodable[] parts = {content, algorithm, new DERBitString(signature.sign())};
      Certificate certificate =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(new DERSequence(parts).getEncoded()));
      return new KeyStore.PrivateKeyEntry(pair.getPrivate(), new Certificate[] {certificate});
    } catch (GeneralSecurityException | IOException e) {
      throw new AssertionError(e);
    }
  }
}
