package io.systole.admin.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.store.StoreStatus;
import io.systole.node.access.CertificateFile;
import io.systole.node.access.SelfSignedCertificate;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PortChecksTest {

  private final Findings out = new Findings();
  private final PortChecks checks = new PortChecks(out);

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"31, ''", "29, certificate-expiry", "-1, certificate-invalid"})
  void theEndOfACertificateIsAnnounced(int daysLeft, String expected) throws Exception {
    X509Certificate made =
        SelfSignedCertificate.certificate(SelfSignedCertificate.keyPair(), "a", List.of("a"));
    Path file = Files.write(folder.resolve("a.crt"), made.getEncoded());

    checks.certificates(
        List.of(new CertificateFile("store", file)),
        made.getNotAfter().toInstant().minus(Duration.ofDays(daysLeft)));
    assertEquals(expected, found());
  }

  @Test
  void missingHeartbeatsAreAWarning() {
    checks.heartbeats(Element.of("known-devices"));
    assertEquals("", found());
    checks.heartbeats(Element.of("known-devices").plus(Element.of("evidence-obstacle")));
    assertEquals("evidence-unused", found());
  }

  @Test
  void aMissingCertificateIsAnError() {
    checks.certificates(
        List.of(new CertificateFile("remote", folder.resolve("no"))), Instant.EPOCH);
    assertEquals("certificate-invalid", found());
  }

  @Test
  void aClosedPortOfTheStoreIsAnError() {
    checks.store(StoreStatus.read(Element.of("store"), List.of(), 1));
    assertEquals("", found());
    checks.store(StoreStatus.read(Element.of("store", "closed-port", "no key"), List.of(), 1));
    assertEquals("port-closed", found());
  }

  @ParameterizedTest
  @CsvSource({"0, '', ''", "9898, LISTEN, ''", "9898, '', port-closed"})
  void aClosedPortOfRemoteAccessIsAnError(String port, String sockets, String expected)
      throws Exception {
    checks.remoteAccess(
        (_, _) -> new ScriptRunner.Result(0, sockets, ""),
        Element.of("cib", "remote-tls-port", port));
    assertEquals(expected, found());
  }

  private String found() {
    return out.ofCluster().findings().stream()
        .map(CheckResults.Finding::id)
        .collect(Collectors.joining(" "));
  }
}
