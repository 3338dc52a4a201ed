package io.systole.node.access;

import io.systole.posix.PrivateFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** Reads certificates and private keys. One file may have both. Each error names its file. */
final class PemFiles {

  private static final Pattern KEY =
      Pattern.compile(
          "-----BEGIN ([A-Z]+ )?PRIVATE KEY-----(.*?)-----END [A-Z ]+-----", Pattern.DOTALL);

  /** Matches the PEM blocks of keys and parameters, which break the JDK's certificate reader. */
  private static final Pattern NO_CERTIFICATE =
      Pattern.compile(
          "-----BEGIN [A-Z ]*(KEY|PARAMETERS)-----.*?-----END [A-Z ]+-----\\s*", Pattern.DOTALL);

  private PemFiles() {}

  static List<X509Certificate> certificates(Path file) throws IOException {
    byte[] bytes =
        NO_CERTIFICATE.matcher(text(file)).replaceAll("").getBytes(StandardCharsets.ISO_8859_1);
    try {
      List<X509Certificate> all =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(bytes))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (all.isEmpty()) {
        throw new IOException(file + " has no certificate in PEM");
      }
      return all;
    } catch (CertificateException e) {
      throw new IOException(file + " has no valid certificate in PEM: " + e.getMessage(), e);
    }
  }

  /** The private key of a certificate, in PKCS#8, PKCS#1 or SEC1. */
  static PrivateKey key(Path file, X509Certificate certificate) throws IOException {
    Optional<String> exposure = PrivateFiles.exposure(file);
    if (exposure.isPresent()) {
      throw new IOException("the private key is not used, since " + exposure.get());
    }
    Matcher block = KEY.matcher(text(file));
    if (!block.find()) {
      throw new IOException(file + " is no private key in PEM");
    }
    if (block.group().contains("ENCRYPTED")) {
      throw new IOException(file + " has a passphrase; remove it with 'openssl pkey'");
    }
    PublicKey known = certificate.getPublicKey();
    String mismatch =
        file + " is not the key of the certificate " + certificate.getSubjectX500Principal();
    try {
      byte[] content = Base64.getMimeDecoder().decode(block.group(2));
      PrivateKey key =
          KeyFactory.getInstance(known.getAlgorithm())
              .generatePrivate(
                  new PKCS8EncodedKeySpec(
                      block.group(1) == null ? content : wrapped(content, known)));
      if (!arePair(key, known)) {
        throw new IOException("their values differ");
      }
      return key;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(mismatch + ": " + e.getMessage(), e);
    }
  }

  /** Converts a PKCS#1 or SEC1 private key to PKCS#8. The public key supplies the algorithm. */
  private static byte[] wrapped(byte[] older, PublicKey known) throws IOException {
    ASN1Primitive key = ASN1Primitive.fromByteArray(older);
    if (key == null) {
      throw new IOException("it is empty");
    }
    return new PrivateKeyInfo(
            SubjectPublicKeyInfo.getInstance(known.getEncoded()).getAlgorithm(), key)
        .getEncoded();
  }

  private static boolean arePair(PrivateKey key, PublicKey known) throws GeneralSecurityException {
    if (key instanceof RSAKey one && known instanceof RSAKey other) {
      return one.getModulus().equals(other.getModulus());
    }
    Signature signature =
        Signature.getInstance(
            key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
    signature.initSign(key);
    signature.update(known.getEncoded());
    byte[] signed = signature.sign();
    signature.initVerify(known);
    signature.update(known.getEncoded());
    return signature.verify(signed);
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }
}
