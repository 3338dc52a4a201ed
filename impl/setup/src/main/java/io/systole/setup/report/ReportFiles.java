package io.systole.setup.report;

import io.systole.posix.PrivateFiles;
import io.systole.setup.TarWriter;
import io.systole.xml.Element;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/** Writes a report as a folder or an archive that only its owner can read. */
public final class ReportFiles {

  public static final String SUFFIX = ".tar.bz2";

  /** The mode of the files inside the archive. Only the owner can read the archive itself. */
  private static final int READABLE = 0644;

  private ReportFiles() {}

  public static void writeFolder(ClusterReport report, Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(folder.toString());
    }
    for (Map.Entry<String, String> file : files(report).entrySet()) {
      Path path = folder.resolve(file.getKey());
      Path _ = PrivateFiles.folder(Objects.requireNonNull(path.getParent()));
      PrivateFiles.write(path, file.getValue());
    }
  }

  public static void writeArchive(ClusterReport report, Path file) throws IOException {
    String top = plain(String.valueOf(file.getFileName()).replace(SUFFIX, "")) + "/";
    try (OutputStream out =
            PrivateFiles.stream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        TarWriter tar =
            new TarWriter(
                new BZip2CompressorOutputStream(new BufferedOutputStream(out)),
                READABLE,
                Instant.now())) {
      for (Map.Entry<String, String> part : files(report).entrySet()) {
        tar.add(top + part.getKey(), part.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static Map<String, String> files(ClusterReport report) {
    Map<String, String> files = new LinkedHashMap<>();
    files.put("timeline.txt", report.timelineText());
    for (Map.Entry<String, Element> node : report.nodes().entrySet()) {
      for (Element part : node.getValue().children()) {
        files.put(plain(node.getKey()) + "/" + plain(part.attribute("name", "")), part.text());
      }
    }
    report.plans().forEach((name, text) -> files.put("plans/" + name, text));
    return files;
  }

  /** Sanitizes a name, so that no name from another node leads out of the archive's folder. */
  static String plain(String name) {
    return name.replaceAll("^\\.|^$|[^\\w.-]", "_");
  }
}
