package io.systole.console.access;

import com.google.common.hash.Hashing;
import com.google.common.net.InetAddresses;
import io.systole.admin.AdminException;
import io.systole.node.access.CertificateFile;
import io.systole.node.access.ReloadingSslContext;
import io.systole.node.access.SelfSignedCertificate;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x509.GeneralName;

/** The TLS certificate and key of a console, as PEM files in one folder. */
public record ServerCertificate(Path folder) {

  /** The certificate in the folder of the node's configuration file. */
  public static ServerCertificate beside(Path configuration) {
    return new ServerCertificate(
        Objects.requireNonNull(configuration.toAbsolutePath().getParent()));
  }

  public Path certificate() {
    return folder.resolve(CertificateFile.OF_CONSOLE);
  }

  public Path key() {
    return folder.resolve("console.key");
  }

  /** Makes a key and a self-signed certificate, and returns its SHA-256 fingerprint. */
  public String make(List<String> names, boolean replace) throws AdminException {
    if (!replace && (Files.exists(certificate()) || Files.exists(key()))) {
      throw new AdminException(
          AdminException.Kind.EXISTS,
          folder + " has a certificate already",
          "Replace it with --force.");
    }
    for (String name : names) {
      if (!InetAddresses.isInetAddress(name) && !name.matches("[A-Za-z0-9_.-]{1,253}")) {
        throw AdminException.usage("'" + name + "' is no host name or address", "");
      }
    }
    try {
      KeyPair pair = SelfSignedCertificate.keyPair();
      byte[] signed =
          SelfSignedCertificate.certificate(pair, "Systole console", names).getEncoded();
      PrivateFiles.replace(key(), pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
      PrivateFiles.replace(certificate(), pem("CERTIFICATE", signed));
      return HexFormat.ofDelimiter(":")
          .withUpperCase()
          .formatHex(Hashing.sha256().hashBytes(signed).asBytes());
    } catch (IOException | GeneralSecurityException e) {
      throw new AdminException(
          AdminException.Kind.CANNOT_CREATE,
          "cannot make a certificate in " + folder + ": " + e,
          "");
    }
  }

  /** Supplies the TLS context for each new connection. Changed files are read again. */
  public Supplier<SSLContext> context() throws AdminException {
    try {
      return new ReloadingSslContext(
          new NodeConfiguration.Certificates(certificate(), key(), certificate()));
    } catch (IOException | GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  /** The host names and addresses in the certificate, except those with a wildcard. */
  public List<String> names() throws AdminException {
    try (InputStream in = Files.newInputStream(certificate())) {
      Collection<List<?>> names =
          ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in))
              .getSubjectAlternativeNames();
      return Stream.ofNullable(names)
          .flatMap(Collection::stream)
          .filter(name ->
              name.get(0).equals(GeneralName.dNSName) || name.get(0).equals(GeneralName.iPAddress))
          .map(name -> name.get(1).toString())
          .filter(name -> !name.contains("*"))
          .toList();
    } catch (IOException | GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  private AdminException unusable(Exception cause) {
    return new AdminException(
        AdminException.Kind.CONFIGURATION,
        "TLS needs "
            + certificate()
            + " and its key: "
            + (cause instanceof NoSuchFileException ? "a file is missing" : cause.getMessage()),
        "Make them with 'systole console certificate'. Only a loopback address works without TLS.");
  }

  private static String pem(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }
}
