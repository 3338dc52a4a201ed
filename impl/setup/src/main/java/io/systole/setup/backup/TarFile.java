package io.systole.setup.backup;

import com.google.common.io.ByteStreams;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.coordination.SnapshotFile;
import io.systole.posix.PrivateFiles;
import io.systole.setup.TarWriter;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * A compressed tar file of plain files. It is never unpacked to a disk. Every entry except the
 * snapshot of the store is read into memory.
 */
final class TarFile {

  static final int MAX_ENTRIES = 20_000;

  static final String STORE = "store.snapshot";

  /** The largest size of the decompressed archive, with its headers and without the store. */
  static final int MAX_BYTES = 64 << 20;

  private static final long MAX_STORE_BYTES = 3L << 30;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int PRIVATE = 0600;

  private TarFile() {}

  record Contents(SequencedMap<String, byte[]> entries, Optional<VerifiedStoreSnapshot> store) {}

  /** Writes the file atomically, with mode 0600. */
  static void write(
      Path file,
      SequencedMap<String, byte[]> entries,
      Optional<VerifiedStoreSnapshot> store,
      Instant time)
      throws IOException {
    Path target = file.toAbsolutePath();
    Path fresh = Files.createTempFile(target.getParent(), ".", ".new");
    try {
      try (OutputStream out = PrivateFiles.stream(fresh);
          TarWriter tar = new TarWriter(new GZIPOutputStream(out, BUFFER_BYTES), PRIVATE, time)) {
        for (Map.Entry<String, byte[]> one : entries.entrySet()) {
          tar.add(one.getKey(), one.getValue());
        }
        if (store.isPresent()) {
          try (InputStream snapshot = store.get().source().open()) {
            tar.add(STORE, store.get().summary().fileBytes(), snapshot);
          }
        }
      }
      PrivateFiles.synchronise(fresh);
      PrivateFiles.rename(fresh, target);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  static Contents read(Path file) throws AdminException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return read(file, in);
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "cannot read " + file + ": " + InputFiles.reason(e), "");
    }
  }

  static boolean isTar(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      byte[] head = in.readNBytes(TarConstants.DEFAULT_RCDSIZE);
      return TarArchiveInputStream.matches(head, head.length);
    } catch (IOException e) {
      // An unreadable file is no tar file. The caller reports the error when it reads the file.
      return false;
    }
  }

  private static Contents read(Path file, InputStream in) throws AdminException {
    SequencedMap<String, byte[]> entries = new LinkedHashMap<>();
    Optional<VerifiedStoreSnapshot> store = Optional.empty();
    long size = 0;
    try (Limited plain = new Limited(new GZIPInputStream(in, BUFFER_BYTES));
        TarArchiveInputStream tar = new TarArchiveInputStream(plain, "UTF-8")) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        boolean isStore = entry.getName().equals(STORE) && store.isEmpty();
        size += isStore ? 0 : entry.getRealSize();
        if (size > MAX_BYTES || size < 0 || entries.size() >= MAX_ENTRIES) {
          throw tooLarge(file);
        }
        if (entry.getLinkFlag() != TarConstants.LF_NORMAL || entry.isSparse()) {
          throw BackupArchive.invalid(file, entry.getName() + " is no plain file");
        }
        if (isStore) {
          plain.left += Math.min(entry.getRealSize(), MAX_STORE_BYTES);
          store = Optional.of(store(file, tar));
        } else if (entries.put(entry.getName(), tar.readAllBytes()) != null) {
          throw BackupArchive.invalid(file, "it has " + entry.getName() + " twice");
        }
      }
      // Read to the end, so that the checksum of the compressed stream is verified.
      long _ = ByteStreams.exhaust(plain);
      if (plain.left == 0) {
        throw tooLarge(file);
      }
      return new Contents(entries, store);
    } catch (IOException | IllegalArgumentException e) {
      throw BackupArchive.invalid(file, "it is damaged, or no compressed tar file (" + e + ")");
    }
  }

  private static VerifiedStoreSnapshot store(Path file, InputStream entry)
      throws AdminException, IOException {
    try {
      return new VerifiedStoreSnapshot(
          STORE + " in " + file, () -> openStore(file), SnapshotFile.scan(entry, _ -> {}));
    } catch (SnapshotFile.Unusable e) {
      throw BackupArchive.invalid(file, STORE + " " + e.getMessage());
    }
  }

  private static InputStream openStore(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      TarArchiveInputStream tar =
          new TarArchiveInputStream(new GZIPInputStream(in, BUFFER_BYTES), "UTF-8");
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (entry.getName().equals(STORE)) {
          return tar;
        }
      }
      throw new EOFException("it has changed meanwhile");
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static AdminException tooLarge(Path file) {
    return BackupArchive.invalid(
        file,
        String.format(
            Locale.ROOT, "it has more than %d MiB or %d files", MAX_BYTES >> 20, MAX_ENTRIES));
  }

  /** A stream that ends at a size limit, so that a small archive cannot unpack to a huge one. */
  private static final class Limited extends InputStream {
    private final InputStream in;
    private long left = MAX_BYTES;

    Limited(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int count = left == 0 ? -1 : in.read(into, offset, (int) Math.min(length, left));
      left -= Math.max(0, count);
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
