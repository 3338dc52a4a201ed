package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.cib.store.FolderOperations;
import io.systole.daemons.runtime.RoleException;
import io.systole.node.disk.Disk;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Reads the journals that earlier versions kept on disk, in the state folder. This class also locks
 * that folder, so that two nodes cannot share it. Disk errors and timeouts only cause a warning,
 * because the executor must start even with a read-only, full or hanging disk (ADR 44).
 */
final class LegacyJournalFolder {

  private final Disk disk;
  private final Path folder;
  private final Logger log;
  private boolean found;

  LegacyJournalFolder(Disk disk, Path folder, Logger log) {
    this.disk = disk;
    this.folder = folder;
    this.log = log;
  }

  /**
   * Maps each subfolder's name to its journal; the empty name stands for this node's own journal.
   * The map is empty if the journals are from an earlier boot.
   */
  ImmutableSortedMap<String, byte[]> read(String mark) {
    try {
      ImmutableSortedMap<String, byte[]> all = disk.inTime(this::readAll);
      String own = new String(all.getOrDefault("", new byte[0]), StandardCharsets.UTF_8);
      found = !own.isEmpty();
      return own.startsWith(Xml.write(Element.of(ExecutorJournalFile.RUN, "id", mark)))
          ? all
          : ImmutableSortedMap.of();
    } catch (IOException e) {
      warn("read", e);
      return ImmutableSortedMap.of();
    }
  }

  /**
   * Locks the folder. Returns empty if the disk fails or hangs.
   *
   * @throws RoleException if another executor has the lock, or the folder is damaged
   */
  Optional<Disk.OpenFile> lock() throws RoleException {
    try {
      Optional<Disk.OpenFile> lock = disk.inTime(this::tryLock);
      return Optional.of(lock.orElseThrow(() -> ExecutorJournalFile.inUse(folder)));
    } catch (IOException e) {
      if (e instanceof FileSystemException refused
          && "Is a directory".equals(refused.getReason())) {
        throw new RoleException("can't use " + folder + ": " + e + "; remove that directory", e);
      }
      warn("lock", e);
      return Optional.empty();
    }
  }

  /** Empties the journal that {@link #read} has found, so that no version reads it again. */
  void empty() {
    try {
      if (found) {
        boolean _ = disk.inTime(this::truncate);
      }
    } catch (IOException e) {
      warn("empty the journal in", e);
    }
  }

  private ImmutableSortedMap<String, byte[]> readAll() throws IOException {
    ImmutableSortedMap.Builder<String, byte[]> all = ImmutableSortedMap.naturalOrder();
    if (disk.exists(folder)) {
      for (String name : Iterables.concat(List.of(""), disk.folder(folder).list())) {
        if ((name.isEmpty() || name.startsWith(ExecutorJournalFile.REMOTE))
            && disk.exists(folder.resolve(name).resolve(ExecutorJournalFile.JOURNAL))) {
          all.put(name, disk.folder(folder.resolve(name)).read(ExecutorJournalFile.JOURNAL));
        }
      }
    }
    return all.buildOrThrow();
  }

  private Optional<Disk.OpenFile> tryLock() throws IOException {
    FolderOperations _ = disk.folder(folder);
    Disk.OpenFile lock = disk.open(folder.resolve(ExecutorJournalFile.LOCK));
    if (lock.tryLock()) {
      return Optional.of(lock);
    }
    lock.close();
    return Optional.empty();
  }

  private boolean truncate() throws IOException {
    disk.folder(folder).write(ExecutorJournalFile.JOURNAL, new byte[0]);
    return true;
  }

  private void warn(String action, IOException cause) {
    log.warning("can't " + action + " " + folder + "; the executor works without it: " + cause);
  }
}
