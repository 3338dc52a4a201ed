package io.systole.admin.backup;

import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.posix.PrivateFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** A compressed tar file of plain files. It is read into memory, and never unpacked to a disk. */
final class TarFile {

  static final int MAX_ENTRIES = 20_000;

  /** Of the whole archive after decompression, with its headers. */
  static final int MAX_BYTES = 64 << 20;

  private static final int PRIVATE_FILE = 0100600;

  private TarFile() {}

  /** Writes the file in one step, with mode 0600. */
  static void write(Path file, SequencedMap<String, byte[]> entries, Instant time)
      throws IOException {
    Path target = file.toAbsolutePath();
    Path fresh = Files.createTempFile(target.getParent(), ".", ".new");
    try {
      try (OutputStream out = PrivateFiles.stream(fresh);
          TarArchiveOutputStream tar =
              new TarArchiveOutputStream(new GZIPOutputStream(out), "UTF-8")) {
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        for (Map.Entry<String, byte[]> one : entries.entrySet()) {
          TarArchiveEntry entry = new TarArchiveEntry(one.getKey());
          entry.setSize(one.getValue().length);
          entry.setMode(PRIVATE_FILE);
          entry.setLastModifiedTime(FileTime.from(time));
          tar.putArchiveEntry(entry);
          tar.write(one.getValue());
          tar.closeArchiveEntry();
        }
      }
      PrivateFiles.synchronise(fresh);
      PrivateFiles.rename(fresh, target);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  /** All entries by their names. */
  static SequencedMap<String, byte[]> read(Path file) throws AdminException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return read(file, in);
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "cannot read " + file + ": " + InputFiles.reason(e), "");
    }
  }

  private static SequencedMap<String, byte[]> read(Path file, InputStream in)
      throws AdminException {
    SequencedMap<String, byte[]> entries = new LinkedHashMap<>();
    long size = 0;
    try (CountingInputStream plain =
            new CountingInputStream(ByteStreams.limit(new GZIPInputStream(in), MAX_BYTES));
        TarArchiveInputStream tar = new TarArchiveInputStream(plain, "UTF-8")) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        size += entry.getRealSize();
        if (size > MAX_BYTES || size < 0 || entries.size() >= MAX_ENTRIES) {
          throw tooLarge(file);
        }
        if (entry.getLinkFlag() != TarConstants.LF_NORMAL || entry.isSparse()) {
          throw BackupArchive.invalid(file, entry.getName() + " is no plain file");
        }
        if (entries.put(entry.getName(), tar.readAllBytes()) != null) {
          throw BackupArchive.invalid(file, "it has " + entry.getName() + " twice");
        }
      }
      // The checksum of the compressed stream is at its end.
      long _ = ByteStreams.exhaust(plain);
      if (plain.getCount() >= MAX_BYTES) {
        throw tooLarge(file);
      }
      return entries;
    } catch (IOException | IllegalArgumentException e) {
      throw BackupArchive.invalid(file, "it is damaged, or no compressed tar file (" + e + ")");
    }
  }

  private static AdminException tooLarge(Path file) {
    return BackupArchive.invalid(
        file,
        String.format(
            Locale.ROOT, "it has more than %d MiB or %d files", MAX_BYTES >> 20, MAX_ENTRIES));
  }
}
