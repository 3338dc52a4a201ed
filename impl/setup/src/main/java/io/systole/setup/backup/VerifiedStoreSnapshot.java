package io.systole.setup.backup;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.store.ByteSizeFormat;
import io.systole.admin.store.StoreAdministration;
import io.systole.coordination.SnapshotFile;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * A verified snapshot of the store for applications. It is read again at each use, since it may be
 * larger than the memory of a command.
 *
 * @param name the snapshot's name in messages
 */
public record VerifiedStoreSnapshot(String name, Source source, SnapshotFile.Summary summary) {
  @FunctionalInterface
  public interface Source {
    InputStream open() throws IOException;
  }

  /** Checks a file of {@code systole store snapshot} or {@code etcdctl snapshot save}. */
  public static VerifiedStoreSnapshot of(Path file) throws AdminException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new AdminException(
          Kind.NO_INPUT, file + " is no plain file", "A snapshot is read twice. Name a file.");
    }
    return of(file.toString(), () -> InputFiles.open(file.toAbsolutePath().toString()));
  }

  public static VerifiedStoreSnapshot of(String name, Source source) throws AdminException {
    return new VerifiedStoreSnapshot(name, source, scan(name, source, _ -> {}));
  }

  /**
   * Saves a snapshot of the store to a file, atomically and with mode 0600.
   *
   * @param local whether to read only this node's copy of the store, which may be out of date
   */
  public static VerifiedStoreSnapshot save(Session session, Path file, boolean local)
      throws AdminException {
    Path target = file.toAbsolutePath();
    try {
      Path fresh = Files.createTempFile(target.getParent(), ".", ".new");
      try {
        try (OutputStream out = PrivateFiles.stream(fresh)) {
          fetch(new StoreAdministration(session).client(), local, out);
        }
        PrivateFiles.synchronise(fresh);
        PrivateFiles.rename(fresh, target);
      } finally {
        Files.deleteIfExists(fresh);
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "cannot write " + file + ": " + InputFiles.reason(e), "");
    }
    return of(file);
  }

  /** Whether a file begins like a snapshot of Systole or of etcd. */
  public static boolean isSnapshot(Path file) {
    try (InputStream in = InputFiles.open(file.toAbsolutePath().toString())) {
      return SnapshotFile.isRecognised(in);
    } catch (IOException e) {
      // An unreadable file is no snapshot. The caller reports the error when it reads the file.
      return false;
    }
  }

  /** A summary, such as {@code 184 keys of the store (1.2 MiB) at revision 4711}. */
  public String text() {
    return summary.keys()
        + (summary.keys() == 1 ? " key" : " keys")
        + " of the store ("
        + ByteSizeFormat.text(summary.bytes())
        + ") at revision "
        + summary.revision();
  }

  /** Replaces the store's contents on all replicas, and returns the new, raised revision. */
  public long restore(Session session) throws AdminException {
    ClusterClient client = new StoreAdministration(session).client();
    SnapshotFile.Parts<AdminException> send =
        part -> {
          Element _ =
              client.store(
                  Element.of("restore-part", "data", Base64.getEncoder().encodeToString(part)));
        };
    if (!scan(name, source, send).equals(summary)) {
      throw new AdminException(Kind.DATA, name + " has changed meanwhile", "Nothing was changed.");
    }
    return StoreAdministration.replaceContents(client, "restore");
  }

  private static void fetch(ClusterClient client, boolean local, OutputStream out)
      throws AdminException, IOException {
    Element piece = client.store(Element.of("snapshot", "local", Boolean.toString(local)));
    while (true) {
      out.write(Base64.getDecoder().decode(piece.attribute("data", "")));
      if (piece.attribute("last", "").equals("true")) {
        return;
      }
      piece = client.store(Element.of("next-piece"));
    }
  }

  private static SnapshotFile.Summary scan(
      String name, Source source, SnapshotFile.Parts<AdminException> parts) throws AdminException {
    try (InputStream in = source.open()) {
      return SnapshotFile.scan(in, parts);
    } catch (SnapshotFile.Unusable e) {
      throw new AdminException(Kind.DATA, name + " " + e.getMessage(), "Nothing was changed.");
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "cannot read " + name + ": " + InputFiles.reason(e), "");
    }
  }
}
