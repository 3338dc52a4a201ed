package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.node.access.ReloadingSslContext;
import io.systole.node.config.NodeConfiguration.Certificates;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of a port, as tools write and renew them. */
final class KeyFormatsTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"RSA, RSA PRIVATE KEY", "EC, EC PRIVATE KEY", "Ed25519, PRIVATE KEY"})
  void aKeyMayHaveAnOlderFormatAndShareItsFile(String algorithm, String label) throws Exception {
    Certificates files = TestCertificates.make(folder).with("own", algorithm).of("own", "own");
    byte[] key =
        Base64.getMimeDecoder().decode(Files.readString(files.key()).replaceAll("-----.*", ""));
    byte[] older =
        label.startsWith("PRIVATE")
            ? key
            : PrivateKeyInfo.getInstance(key).parsePrivateKey().toASN1Primitive().getEncoded();
    PrivateFiles.replace(
        files.key(),
        TestCertificates.pem("EC PARAMETERS", new byte[] {5, 0})
            + TestCertificates.pem(label, older)
            + Files.readString(files.certificate()));

    Certificates oneFile = new Certificates(files.key(), files.key(), files.authority());
    assertEquals(Optional.empty(), new ReloadingSslContext(oneFile).fault());
  }

  @Test
  void aCertificateIsUsedOnlyTogetherWithItsKey() throws Exception {
    TestCertificates made = TestCertificates.make(folder, "own", "next");
    Certificates files = made.of("own", "own");
    ReloadingSslContext port = new ReloadingSslContext(files);
    SSLContext first = port.get();

    Files.writeString(files.certificate(), Files.readString(made.of("next", "own").certificate()));
    assertSame(first, port.get());
    assertTrue(port.fault().orElseThrow().contains("own.key is not the key of"));
    assertThrows(IOException.class, () -> new ReloadingSslContext(files));

    made.replace("own", "next");
    assertNotSame(first, port.get());
    assertEquals(Optional.empty(), port.fault());
  }
}
