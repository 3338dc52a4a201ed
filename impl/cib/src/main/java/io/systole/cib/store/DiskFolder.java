package io.systole.cib.store;

import com.google.common.collect.ImmutableList;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** A folder on a disk. Only the owner can read its files, since a CIB holds secrets. */
public final class DiskFolder implements FolderOperations {

  private final Path folder;

  private DiskFolder(Path folder) {
    this.folder = folder;
  }

  /** Opens the folder, and makes it if it is not there. */
  public static DiskFolder in(Path folder) throws IOException {
    return new DiskFolder(PrivateFiles.folder(folder));
  }

  @Override
  public ImmutableList<String> list() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .collect(ImmutableList.toImmutableList());
    }
  }

  @Override
  public byte[] read(String name) throws IOException {
    return Files.readAllBytes(folder.resolve(name));
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    try (FileChannel channel =
        PrivateFiles.open(
            folder.resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer rest = ByteBuffer.wrap(content);
      while (rest.hasRemaining()) {
        channel.write(rest);
      }
    }
  }

  @Override
  public void sync(String name) throws IOException {
    force(folder.resolve(name), StandardOpenOption.WRITE);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public void syncFolder() throws IOException {
    force(folder, StandardOpenOption.READ);
  }

  @Override
  public String toString() {
    return folder.toString();
  }

  private static void force(Path file, StandardOpenOption mode) throws IOException {
    try (FileChannel channel = FileChannel.open(file, mode)) {
      channel.force(true);
    }
  }
}
