package io.systole.posix;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the files that may hold secrets: state, journals, logs, traces, keys and copies of the CIB.
 * A folder has mode 0700 and a file 0600 from the moment it exists, whatever the umask is.
 */
public final class PrivateFiles {

  private static final FileAttribute<?> FOLDER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
  private static final FileAttribute<?> FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private static final ImmutableSet<PosixFilePermission> OF_OWNER =
      ImmutableSet.copyOf(PosixFilePermissions.fromString("rwx------"));
  private static final ImmutableSet<PosixFilePermission> OF_GROUP =
      ImmutableSet.copyOf(PosixFilePermissions.fromString("---rwx---"));
  private static final ImmutableSet<PosixFilePermission> READ_ONLY =
      ImmutableSet.copyOf(PosixFilePermissions.fromString("rwxr-xr-x"));

  private PrivateFiles() {}

  /** Creates a folder and its parents. An existing folder keeps its mode. */
  public static Path folder(Path folder) throws IOException {
    return Files.isDirectory(folder) ? folder : Files.createDirectories(folder, FOLDER);
  }

  /** Opens a file as {@link FileChannel#open} does. An existing file keeps its mode. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return FileChannel.open(file, ImmutableSet.copyOf(options), FILE);
  }

  /** A stream into a file. Without options, the file is made or emptied. */
  public static OutputStream stream(Path file, OpenOption... options) throws IOException {
    return Channels.newOutputStream(
        options.length > 0
            ? open(file, options)
            : open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE));
  }

  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  public static void write(Path file, byte[] content) throws IOException {
    try (OutputStream out = stream(file)) {
      out.write(content);
    }
  }

  /**
   * Overwrites a file in place, for a caller that keeps the file open. The file is first padded
   * with spaces to its new size. If the disk is full, the padding fails before any old text is
   * lost.
   */
  public static void overwrite(Path file, String document) throws IOException {
    byte[] bytes = document.getBytes(StandardCharsets.UTF_8);
    try (FileChannel channel = open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      OutputStream out = Channels.newOutputStream(channel.position(channel.size()));
      out.write(
          " "
              .repeat((int) Math.max(0, bytes.length - channel.size()))
              .getBytes(StandardCharsets.UTF_8));
      channel.position(0);
      out.write(bytes);
      channel.truncate(bytes.length);
    }
  }

  /**
   * Makes or replaces a file in one step, so that a reader sees all or nothing. The new content
   * survives a loss of power once this returns.
   */
  public static void replace(Path file, String text) throws IOException {
    replace(file, text, false);
  }

  /** Replaces a file atomically and durably, keeping its owner, group and mode if permitted. */
  public static void update(Path file, String text) throws IOException {
    replace(file, text, true);
  }

  /** Renames a file within its folder in one step, and writes the folder to the disk. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    synchronise(Objects.requireNonNull(to.toAbsolutePath().getParent()));
  }

  /** Flushes a file, or a folder's entries, to the disk (fsync). */
  public static void synchronise(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Creates a folder and its parents, and syncs them so that they survive a loss of power. */
  public static void durableFolder(Path folder) throws IOException {
    Path above = folder.toAbsolutePath().getParent();
    if (above != null && !Files.isDirectory(folder)) {
      durableFolder(above);
      folder(folder);
      synchronise(above);
    }
  }

  /**
   * Creates a log file for a process's output, including missing folders. If the file already
   * exists, only its owner and group keep their permissions.
   */
  public static void log(Path file) throws IOException {
    Path absolute = file.toAbsolutePath();
    if (absolute.getParent() != null) {
      folder(absolute.getParent());
    }
    open(absolute, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    hide(absolute.toRealPath());
  }

  private static void replace(Path file, String text, boolean alike) throws IOException {
    Path old = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    Path fresh = Files.createTempFile(old.getParent(), ".", ".new", FILE);
    try {
      write(fresh, text);
      if (alike && Files.exists(old)) {
        resemble(fresh, view(old).readAttributes());
      }
      synchronise(fresh);
      rename(fresh, old);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  private static void resemble(Path fresh, PosixFileAttributes old) throws IOException {
    PosixFileAttributeView view = view(fresh);
    Set<PosixFilePermission> mode = old.permissions();
    try {
      view.setOwner(old.owner());
      view.setGroup(old.group());
    } catch (IOException onlyRootMayGiveFilesAway) {
      // The new file may have a different group, which must not get the old group's rights.
      mode = Sets.difference(mode, OF_GROUP);
    }
    view.setPermissions(mode);
  }

  /**
   * Removes all permissions except the owner's from a folder and everything below it. Sockets and
   * symbolic links are skipped.
   *
   * @return the paths that could not be corrected, each with the reason
   */
  public static ImmutableList<String> correct(Path folder) throws IOException {
    Correction correction = new Correction();
    Files.walkFileTree(folder, correction);
    return correction.failures.build();
  }

  /** Removes all permissions from a file, except those of its owner and group. */
  public static void hide(Path file) throws IOException {
    keep(file, Sets.union(OF_OWNER, OF_GROUP));
  }

  /** Removes the write permission from a file or folder, except for its owner. */
  public static void protect(Path file) throws IOException {
    keep(file, READ_ONLY);
  }

  /** A warning with a chmod command, if all users can read or change the file; otherwise empty. */
  public static Optional<String> exposure(Path file) throws IOException {
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    boolean read = mode.contains(PosixFilePermission.OTHERS_READ);
    boolean write = mode.contains(PosixFilePermission.OTHERS_WRITE);
    if (!read && !write) {
      return Optional.empty();
    }
    return Optional.of(
        "everyone can "
            + (read ? write ? "read and change " : "read " : "change ")
            + file
            + " (mode "
            + PosixFilePermissions.toString(mode)
            + "); take the right away: chmod o-rwx "
            + file);
  }

  private static void keep(Path file, Set<PosixFilePermission> allowed) throws IOException {
    PosixFileAttributeView view = view(file);
    Set<PosixFilePermission> now = view.readAttributes().permissions();
    if (!allowed.containsAll(now)) {
      view.setPermissions(Sets.intersection(now, allowed));
    }
  }

  private static PosixFileAttributeView view(Path file) {
    return Files.getFileAttributeView(
        file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
  }

  /** Makes each file of a tree private. Files that other daemons remove meanwhile are ignored. */
  private static final class Correction extends SimpleFileVisitor<Path> {

    private final ImmutableList.Builder<String> failures = ImmutableList.builder();

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      correct(folder);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (attributes.isRegularFile()) {
        correct(file);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException cause) {
      failed(file, cause);
      return FileVisitResult.CONTINUE;
    }

    private void correct(Path found) {
      try {
        keep(found, OF_OWNER);
      } catch (IOException e) {
        failed(found, e);
      }
    }

    private void failed(Path found, IOException cause) {
      if (Files.exists(found, LinkOption.NOFOLLOW_LINKS)) {
        failures.add(found + ": " + cause);
      }
    }
  }
}
