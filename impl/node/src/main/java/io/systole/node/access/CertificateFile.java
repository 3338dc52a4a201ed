package io.systole.node.access;

import com.google.common.collect.ImmutableList;
import io.systole.node.config.CoordinationSettings;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.config.NodeConfiguration.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;

/**
 * A file with certificates that a node uses.
 *
 * @param use the purpose: {@code store}, {@code remote}, {@code remote-nodes} or {@code console}
 */
public record CertificateFile(String use, Path file) {

  /** The file name of the web console's certificate, in the folder of {@code systole.xml}. */
  public static final String OF_CONSOLE = "console.crt";

  /** How long before a certificate's expiry the warnings begin. */
  public static final Duration NOTICE = Duration.ofDays(30);

  /** The files with the node's own certificates and with their authorities' certificates. */
  public static ImmutableList<CertificateFile> all(NodeConfiguration node) {
    ImmutableList.Builder<CertificateFile> all = ImmutableList.builder();
    node.coordination()
        .flatMap(CoordinationSettings::certificates)
        .ifPresent(files -> all.addAll(of("store", files)));
    node.remote()
        .flatMap(NodeConfiguration.Remote::certificates)
        .ifPresent(files -> all.addAll(of("remote", files)));
    node.remoteNodes().certificates().ifPresent(files -> all.addAll(of("remote-nodes", files)));
    Path console = node.file().resolveSibling(OF_CONSOLE);
    if (Files.exists(console)) {
      all.add(new CertificateFile("console", console));
    }
    return all.build();
  }

  public static ImmutableList<CertificateFile> of(String use, Certificates files) {
    CertificateFile own = new CertificateFile(use, files.certificate());
    return files.authority().equals(own.file)
        ? ImmutableList.of(own)
        : ImmutableList.of(own, new CertificateFile(use, files.authority()));
  }

  /** The earliest expiry among the certificates in the file. */
  public Instant end() throws IOException {
    return Collections.min(
        PemFiles.certificates(file).stream().map(one -> one.getNotAfter().toInstant()).toList());
  }

  /** A warning if a certificate in the file has expired or expires soon. */
  public Optional<String> warning(Instant now) throws IOException {
    Instant end = end();
    return end.isAfter(now.plus(NOTICE))
        ? Optional.empty()
        : Optional.of(
            "a certificate in "
                + file
                + (end.isAfter(now) ? " expires at " : " expired at ")
                + end);
  }
}
