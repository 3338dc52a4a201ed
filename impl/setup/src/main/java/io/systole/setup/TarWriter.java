package io.systole.setup;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes a tar archive of plain files that all have the same permissions and time. */
public final class TarWriter implements Closeable {

  private static final int PLAIN_FILE = 0100000;

  private final TarArchiveOutputStream tar;
  private final int permissions;
  private final Instant time;

  /** Closing the writer closes {@code out}. */
  public TarWriter(OutputStream out, int permissions, Instant time) {
    this.tar = new TarArchiveOutputStream(out, "UTF-8");
    this.permissions = permissions;
    this.time = time;
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
  }

  public void add(String name, byte[] content) throws IOException {
    add(name, content.length, new ByteArrayInputStream(content));
  }

  /** Adds a file. Fails unless {@code content} has exactly the given number of bytes. */
  public void add(String name, long bytes, InputStream content) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(bytes);
    entry.setMode(PLAIN_FILE | permissions);
    entry.setLastModifiedTime(FileTime.from(time));
    tar.putArchiveEntry(entry);
    content.transferTo(tar);
    tar.closeArchiveEntry();
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }
}
