package io.systole.admin.store;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.coordination.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A snapshot of the store that was found to be whole. It is read again at each use, since it may be
 * larger than the memory of a command.
 *
 * @param name for messages
 */
public record SavedStore(String name, Source source, SnapshotFile.Summary summary) {
  /** Opens the bytes of a snapshot. */
  @FunctionalInterface
  public interface Source {
    InputStream open() throws IOException;
  }

  /** Checks a file of {@code systole store snapshot} or {@code etcdctl snapshot save}. */
  public static SavedStore of(Path file) throws AdminException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new AdminException(
          Kind.NO_INPUT, file + " is no plain file", "A snapshot is read twice. Name a file.");
    }
    return of(file.toString(), () -> InputFiles.open(file.toAbsolutePath().toString()));
  }

  /** Checks a snapshot. */
  public static SavedStore of(String name, Source source) throws AdminException {
    return new SavedStore(name, source, scan(name, source, _ -> {}));
  }

  /** Whether a file begins as a snapshot of Systole or of etcd does. */
  public static boolean isSnapshot(Path file) {
    try (InputStream in = InputFiles.open(file.toAbsolutePath().toString())) {
      return SnapshotFile.isRecognised(in);
    } catch (IOException e) {
      // The reader of the other kind of file reports the fault.
      return false;
    }
  }

  /** Such as {@code 184 keys of the store (1.2 MiB) at revision 4711}. */
  public String text() {
    return summary.keys()
        + (summary.keys() == 1 ? " key" : " keys")
        + " of the store ("
        + Sizes.text(summary.bytes())
        + ") at revision "
        + summary.revision();
  }

  /** Gives out the parts, and fails afterwards if the file has changed since its check. */
  void send(SnapshotFile.Parts<AdminException> parts) throws AdminException {
    if (!scan(name, source, parts).equals(summary)) {
      throw new AdminException(Kind.DATA, name + " has changed meanwhile", "Nothing was changed.");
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
