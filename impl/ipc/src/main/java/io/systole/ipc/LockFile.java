package io.systole.ipc;

import com.google.common.primitives.Longs;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The lock file of a socket. It contains the server's process id, and stays locked while the server
 * lives. Only the daemons' user can open the file, so nobody else can hold the lock.
 */
record LockFile(Path file) {

  private static final Path OWN_PROCESS = Path.of("/proc/self");

  /**
   * A lock that this process holds. The unused channel {@code reader} must stay open, because the
   * kernel releases the lock when the process closes any channel to the file.
   */
  record Held(Path file, FileLock lock, FileChannel writer, FileChannel reader)
      implements AutoCloseable {

    @Override
    public void close() throws IOException {
      try (writer;
          reader) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Takes the lock; empty if another process holds it. */
  Optional<Held> take() throws IOException {
    while (true) {
      FileChannel writer =
          PrivateFiles.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
      Optional<FileLock> lock = tryLock(writer);
      if (lock.isEmpty()) {
        writer.close();
        return Optional.empty();
      }
      Optional<FileChannel> reader = readerOfSame(writer);
      if (reader.isPresent()) {
        return Optional.of(new Held(file, lock.get(), writer, reader.get()));
      }
      writer.close();
    }
  }

  /** The process id in the file; empty if other users could have written the file. */
  OptionalLong writer() throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        || isOfStranger(file)
        || allows(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE)) {
      return OptionalLong.empty();
    }
    String mark = Files.readString(file, StandardCharsets.US_ASCII);
    Long pid = Longs.tryParse(mark.substring(0, Math.max(0, mark.indexOf(' '))));
    return pid == null ? OptionalLong.empty() : OptionalLong.of(pid);
  }

  /**
   * Whether another user could have created this file, or could hold a lock on it. Read access is
   * enough to take a lock, and earlier versions of Systole let other users read the file.
   */
  boolean isOpenToOthers() throws IOException {
    return Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            || isOfStranger(file)
            || allows(
                PosixFilePermission.GROUP_READ,
                PosixFilePermission.GROUP_WRITE,
                PosixFilePermission.OTHERS_READ,
                PosixFilePermission.OTHERS_WRITE));
  }

  static boolean isOfStranger(Path file) throws IOException {
    int owner = (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    return owner != 0 && owner != (int) Files.getAttribute(OWN_PROCESS, "unix:uid");
  }

  /** Deletes the file at a path. A folder that is not empty is renamed instead. */
  static void clear(Path place) throws IOException {
    try {
      Files.deleteIfExists(place);
    } catch (DirectoryNotEmptyException e) {
      Files.move(place, place.resolveSibling(place.getFileName() + "." + System.nanoTime()));
    }
  }

  private boolean allows(PosixFilePermission... rights) throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS);
    for (PosixFilePermission right : rights) {
      if (mode.contains(right)) {
        return true;
      }
    }
    return false;
  }

  private static Optional<FileLock> tryLock(FileChannel open) throws IOException {
    try {
      return Optional.ofNullable(open.tryLock());
    } catch (OverlappingFileLockException e) {
      return Optional.empty();
    }
  }

  /**
   * Checks that the locked file is still at its path, since the previous owner might have deleted
   * it. The check writes a unique text, and reads the text back through a new channel. Returns the
   * new channel, or empty if the check fails.
   */
  private Optional<FileChannel> readerOfSame(FileChannel writer) throws IOException {
    writer.truncate(0);
    String mark = Long.toString(ProcessHandle.current().pid()) + " " + System.nanoTime();
    writer.write(StandardCharsets.US_ASCII.encode(mark));
    try {
      FileChannel reader = FileChannel.open(file, StandardOpenOption.READ);
      ByteBuffer found = ByteBuffer.allocate(mark.length() + 1);
      int _ = reader.read(found);
      if (StandardCharsets.US_ASCII.decode(found.flip()).toString().equals(mark)) {
        return Optional.of(reader);
      }
      reader.close();
      return Optional.empty();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }
}
