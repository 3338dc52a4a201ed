package io.systole.cib.store;

import com.google.common.collect.ImmutableList;
import java.io.IOException;

/**
 * The file operations on one folder. A crash can occur between any two of them. A file's content is
 * durable after {@link #sync}, and the file names are durable after {@link #syncFolder}. Before
 * that, a crash may keep any part of a change.
 */
public interface FolderOperations {

  /** The names of the files in the folder, in any order. */
  ImmutableList<String> list() throws IOException;

  byte[] read(String name) throws IOException;

  /** Creates or overwrites the file. */
  void write(String name, byte[] content) throws IOException;

  /** Puts the file's content on stable storage. */
  void sync(String name) throws IOException;

  /** Renames a file atomically, replacing any file with the new name. */
  void rename(String from, String to) throws IOException;

  /** Removes the file; it is no error if there is none. */
  void delete(String name) throws IOException;

  /** Puts the folder's file names on stable storage. */
  void syncFolder() throws IOException;
}
