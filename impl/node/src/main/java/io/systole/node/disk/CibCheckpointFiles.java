package io.systole.node.disk;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Digest;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes copies of the configuration where tools such as pcs look for them: the current copy as
 * {@code cib.xml}, and earlier copies as {@code cib-N.raw}. These tools also replace and delete
 * {@code cib.xml}. To detect that, a separate file records the expected digest of {@code cib.xml}.
 * During a write, that file has both the old and the new digest.
 */
public final class CibCheckpointFiles {
  /** Where Pacemaker keeps its CIB. */
  public static final Path FOLDER = Path.of("/var/lib/pacemaker/cib");

  /** How many earlier versions of {@code cib.xml} are kept. */
  public static final int KEPT = 100;

  private static final String NONE = "none";

  private final Path folder;
  private final Path record;
  private Optional<Written> written = Optional.empty();

  /** The result of comparing {@code cib.xml} with its recorded digest. */
  public enum Finding {
    /** The folder of {@code cib.xml} does not exist, so nothing is written. */
    NO_FOLDER,
    /** A file {@code cib.xml.sig} shows that the CIB file is Pacemaker's, so nothing is written. */
    SIGNED,
    /** {@code cib.xml} exists, but Systole has not recorded which content to expect. */
    UNRECORDED,
    UNCHANGED,
    REPLACED,
    DELETED
  }

  private record Written(CibVersion version, Optional<FileTime> modified) {}

  public CibCheckpointFiles(Path folder, Path record) {
    this.folder = folder;
    this.record = record;
  }

  public Path file() {
    return folder.resolve("cib.xml");
  }

  public boolean hasRecord() {
    return Files.exists(record);
  }

  public Finding look() throws IOException {
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      return Finding.NO_FOLDER;
    }
    if (Files.exists(folder.resolve("cib.xml.sig"))) {
      return Finding.SIGNED;
    }
    String present = digest();
    if (!hasRecord()) {
      return present.equals(NONE) ? Finding.UNCHANGED : Finding.UNRECORDED;
    }
    if (Files.readAllLines(record, StandardCharsets.ISO_8859_1).contains(present)) {
      return Finding.UNCHANGED;
    }
    return present.equals(NONE) ? Finding.DELETED : Finding.REPLACED;
  }

  /** Accepts the current {@code cib.xml} as the expected content, by recording its digest. */
  public void accept() throws IOException {
    record(ImmutableList.of(digest()));
  }

  /** Writes the CIB to {@code cib.xml}. Returns the state in which that file was found. */
  public Finding write(Cib cib) throws IOException {
    if (written.equals(Optional.of(new Written(cib.version(), modified())))) {
      return Finding.UNCHANGED;
    }
    Finding found = look();
    if (found == Finding.NO_FOLDER || found == Finding.SIGNED) {
      // Forget the expected digest of cib.xml. Otherwise, if the folder comes back empty, look()
      // would report that somebody has deleted cib.xml.
      Files.deleteIfExists(record);
      return found;
    }
    byte[] copy = Xml.writeIndented(cib.root()).getBytes(StandardCharsets.UTF_8);
    String before = digest();
    String after = Digest.of(copy).toString();
    if (!before.equals(after)) {
      record(ImmutableList.of(before, after));
      replace(copy);
    }
    record(ImmutableList.of(after));
    written = Optional.of(new Written(cib.version(), modified()));
    return found;
  }

  private void replace(byte[] copy) throws IOException {
    Path fresh = folder.resolve(".cib.new");
    // Another user might own the folder and have put a symbolic link here. Remove it first.
    Files.deleteIfExists(fresh);
    try (OutputStream out =
        PrivateFiles.stream(
            fresh,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE,
            StandardOpenOption.DSYNC)) {
      out.write(copy);
    }
    if (Files.isRegularFile(file(), LinkOption.NOFOLLOW_LINKS)) {
      long number = last() + 1;
      Files.createLink(numbered(number), file());
      Files.deleteIfExists(numbered(number - KEPT));
    }
    PrivateFiles.rename(fresh, file());
  }

  private void record(ImmutableList<String> digests) throws IOException {
    PrivateFiles.replace(record, String.join("\n", digests) + "\n");
  }

  private String digest() throws IOException {
    if (!Files.isRegularFile(file())) {
      return NONE;
    }
    try (InputStream in = Files.newInputStream(file())) {
      return Digest.of(in.readNBytes(XmlLimits.MESSAGE.maxBytes())).toString();
    }
  }

  private Optional<FileTime> modified() throws IOException {
    return Files.exists(file()) ? Optional.of(Files.getLastModifiedTime(file())) : Optional.empty();
  }

  private long last() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches("cib-\\d{1,18}\\.raw"))
          .mapToLong(name -> Long.parseLong(name.replaceAll("\\D", "")))
          .max()
          .orElse(0);
    }
  }

  private Path numbered(long number) {
    return folder.resolve("cib-" + number + ".raw");
  }
}
