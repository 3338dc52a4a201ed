package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Certificates that are their own authorities, as files in PEM. */
public final class TestCertificates {

  /** A start of keytool takes a second, so the tests of one process share the keys of a name. */
  private static final Map<String, KeyStore> KEYS = new ConcurrentHashMap<>();

  /** Smaller keys than keytool's default take a fraction of the time. */
  private static final ImmutableMap<String, String> BITS =
      ImmutableMap.of("RSA", "2048", "EC", "256", "Ed25519", "255");

  private final Path folder;

  private TestCertificates(Path folder) {
    this.folder = folder;
  }

  public static TestCertificates make(Path folder, String... names) throws Exception {
    TestCertificates certificates = new TestCertificates(folder);
    for (String name : names) {
      certificates.with(name, "EC");
    }
    return certificates;
  }

  /** Returns the certificates of a side that presents {@code own} and trusts {@code trusted}. */
  public NodeConfiguration.Certificates of(String own, String trusted) {
    return new NodeConfiguration.Certificates(
        folder.resolve(own + ".crt"),
        folder.resolve(own + ".key"),
        folder.resolve(trusted + ".crt"));
  }

  /** A certificate that is its own authority, as two files in PEM. */
  TestCertificates with(String name, String algorithm) throws Exception {
    KeyStore keys = KEYS.get(name + " " + algorithm);
    if (keys == null) {
      keys = generate(name, algorithm);
      KEYS.put(name + " " + algorithm, keys);
    }
    write(name + ".crt", "CERTIFICATE", keys.getCertificate(name).getEncoded());
    write(name + ".key", "PRIVATE KEY", keys.getKey(name, "secret".toCharArray()).getEncoded());
    return this;
  }

  private KeyStore generate(String name, String algorithm) throws Exception {
    Path store = folder.resolve(name + ".p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-genkeypair",
                "-alias",
                name,
                "-keyalg",
                algorithm,
                "-keysize",
                Objects.requireNonNull(BITS.get(algorithm)),
                "-dname",
                "CN=" + name,
                "-keystore",
                store.toString(),
                "-storepass",
                "secret",
                "-validity",
                "30")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("keytool.log").toFile())
            .start();
    assertEquals(0, keytool.waitFor(), () -> name);
    return KeyStore.getInstance(store.toFile(), "secret".toCharArray());
  }

  /** Renews a certificate and its key with those of another name. */
  public void replace(String name, String by) throws IOException {
    for (String suffix : List.of(".crt", ".key")) {
      PrivateFiles.replace(
          folder.resolve(name + suffix), Files.readString(folder.resolve(by + suffix)));
    }
  }

  static String pem(String kind, byte[] content) {
    String base64 = Base64.getMimeEncoder().encodeToString(content);
    return "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n";
  }

  private void write(String file, String kind, byte[] content) throws IOException {
    PrivateFiles.write(folder.resolve(file), pem(kind, content));
  }
}
