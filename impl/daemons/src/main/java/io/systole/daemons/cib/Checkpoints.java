package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Xml;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies of the configuration where Pacemaker's front ends look for them: {@code cib.xml}, and
 * those before it as {@code cib-N.raw}. Systole never reads them back.
 */
public final class Checkpoints {
  /** Where Pacemaker keeps its CIB. */
  public static final Path FOLDER = Path.of("/var/lib/pacemaker/cib");

  /** How many earlier copies are kept. */
  static final int KEPT = 100;

  private final Path folder;
  private Optional<CibVersion> written = Optional.empty();

  Checkpoints(Path folder) {
    this.folder = folder;
  }

  /** Does nothing without the folder, or if Pacemaker's own CIB is in it: that one is signed. */
  void write(Cib cib) throws IOException {
    if (written.equals(Optional.of(cib.version()))
        || !Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
        || Files.exists(folder.resolve("cib.xml.sig"))) {
      return;
    }
    Path present = folder.resolve("cib.xml");
    Path fresh = folder.resolve(".cib.new");
    // The folder may be another user's, so no link in it is followed.
    Files.deleteIfExists(fresh);
    try (OutputStream out =
        PrivateFiles.stream(fresh, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      out.write(Xml.writeIndented(cib.root()).getBytes(StandardCharsets.UTF_8));
    }
    if (Files.isRegularFile(present, LinkOption.NOFOLLOW_LINKS)) {
      long number = last() + 1;
      Files.createLink(numbered(number), present);
      Files.deleteIfExists(numbered(number - KEPT));
    }
    Files.move(fresh, present, StandardCopyOption.ATOMIC_MOVE);
    written = Optional.of(cib.version());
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
