package io.systole.setup.backup;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.access.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** A snapshot of the store, in a temporary file beside the backup until the backup is written. */
public final class StoreBackup implements AutoCloseable {
  private final Session session;
  private final Path file;

  /** Chooses the name of the temporary file, but takes no snapshot yet. */
  public StoreBackup(Session session, Path backup) {
    this.session = session;
    this.file = backup.resolveSibling("." + backup.getFileName() + "." + UUID.randomUUID());
  }

  /** Takes a snapshot. An unavailable store gives only a warning, so the rest is still saved. */
  public Optional<VerifiedStoreSnapshot> take() throws AdminException {
    Optional<VerifiedStoreSnapshot> saved =
        take(false, "the backup takes this node's copy, which may be old");
    return saved.isPresent() ? saved : take(true, "the backup lacks the store");
  }

  @Override
  public void close() throws AdminException {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "cannot remove " + file + ": " + InputFiles.reason(e), "");
    }
  }

  private Optional<VerifiedStoreSnapshot> take(boolean local, String otherwise)
      throws AdminException {
    try {
      return Optional.of(VerifiedStoreSnapshot.save(session, file, local));
    } catch (AdminException e) {
      if (e.kind() == Kind.CANNOT_CREATE || e.kind() == Kind.NOT_ALLOWED) {
        throw e;
      }
      session.caller().notices().accept("warning: " + e.getMessage() + "; " + otherwise);
      return Optional.empty();
    }
  }
}
