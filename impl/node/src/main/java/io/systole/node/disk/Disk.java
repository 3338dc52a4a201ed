package io.systole.node.disk;

import io.systole.cib.store.FolderOperations;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** Access to the files of a node. New files and folders are readable only by their owner. */
public interface Disk {

  /** Opens a folder, and makes it if it is not there. */
  FolderOperations folder(Path folder) throws IOException;

  boolean exists(Path path);

  /** The free space on the disk of an existing folder. */
  default long freeBytes(Path folder) throws IOException {
    return Long.MAX_VALUE;
  }

  /** Whether two paths lead to one folder. False if that can't be found out. */
  default boolean isSame(Path one, Path other) {
    return one.equals(other);
  }

  /** Opens a file in a folder that exists, and makes the file if it is not there. */
  OpenFile open(Path file) throws IOException;

  /**
   * Runs file operations with a time limit, so that a hanging disk cannot block the caller.
   *
   * @throws IOException also if the work does not end in time. The work may still finish later
   */
  default <T> T inTime(Work<T> work) throws IOException {
    return work.run();
  }

  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException;
  }

  /** An open file. The handle stays valid when the file is renamed. */
  interface OpenFile extends Closeable {

    /** Appends bytes. They survive the end of the process, but not a power loss. */
    void append(byte[] bytes) throws IOException;

    long size() throws IOException;

    /** Truncates the file. This needs no free space on the disk. */
    void empty() throws IOException;

    /** Locks the file until this handle is closed. Returns false if it is already locked. */
    boolean tryLock() throws IOException;
  }
}
