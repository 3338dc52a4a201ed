package io.systole.daemons.runtime;

import io.systole.cib.store.DiskFiles;
import io.systole.cib.store.FileLayer;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The file system of this machine. */
public final class LocalDisk implements Disk {

  @Override
  public FileLayer folder(Path folder) throws IOException {
    return DiskFiles.in(folder);
  }

  @Override
  public boolean exists(Path path) {
    return Files.exists(path);
  }

  @Override
  public OpenFile open(Path file) throws IOException {
    return new Channel(
        PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
  }

  private record Channel(FileChannel channel) implements OpenFile {

    @Override
    public void append(byte[] bytes) throws IOException {
      ByteBuffer rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        int _ = channel.write(rest);
      }
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void empty() throws IOException {
      channel.truncate(0);
    }

    @Override
    public boolean tryLock() throws IOException {
      try {
        return channel.tryLock() != null;
      } catch (OverlappingFileLockException heldInThisProcess) {
        return false;
      }
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
