package io.systole.node.access;

import com.google.common.hash.Hashing;
import io.systole.node.config.NodeConfiguration.Certificates;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;

/**
 * Supplies the TLS context for each new connection, and reloads the context when the certificate
 * files change. If the files are unusable, the previous context stays in use. For example, a new
 * certificate might be written before its key. Safe to use from any thread.
 */
public final class ReloadingSslContext implements Supplier<SSLContext> {

  private static final Logger LOG = Logger.getLogger(ReloadingSslContext.class.getName());

  private final Certificates files;
  private String contents;
  private SSLContext context;
  private Optional<String> fault = Optional.empty();

  public ReloadingSslContext(Certificates files) throws IOException, GeneralSecurityException {
    this.files = files;
    this.contents = contents(files);
    this.context = RemoteTls.context(files);
  }

  @Override
  public synchronized SSLContext get() {
    renew();
    return context;
  }

  /** The reason why the current files are not used; empty if they are used. */
  public synchronized Optional<String> fault() {
    renew();
    return fault;
  }

  private void renew() {
    String now = contents(files);
    if (now.equals(contents)) {
      return;
    }
    contents = now;
    try {
      context = RemoteTls.context(files);
      fault = Optional.empty();
      LOG.info("new connections use the changed " + files.certificate() + ", key and ca");
    } catch (IOException | GeneralSecurityException e) {
      fault = Optional.of("The port keeps its previous certificate: " + e);
      LOG.warning(fault.get());
    }
  }

  /** Hashes the TLS files, to detect a change even if their sizes and timestamps are the same. */
  private static String contents(Certificates files) {
    try {
      StringBuilder all = new StringBuilder(PrivateFiles.exposure(files.key()).orElse(""));
      for (Path file : List.of(files.certificate(), files.key(), files.authority())) {
        all.append(Hashing.sha256().hashBytes(Files.readAllBytes(file)));
      }
      return all.toString();
    } catch (IOException e) {
      return e.toString();
    }
  }
}
