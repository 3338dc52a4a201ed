package io.systole.node.journal;

import com.google.common.primitives.Longs;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * The files of a node's event journal. Each daemon that records events has its own {@code NAME.v1}
 * and {@code NAME.v1.old}. A line has the time in milliseconds, a space, and one entry as XML.
 */
public final class JournalFiles {

  /** The name of the journal's folder within the node's state folder. */
  public static final String FOLDER = "journal";

  /** A file that reaches this size is rotated: it replaces the {@code .old} file. */
  static final long MAX_FILE_BYTES = 4 << 20;

  /** Change this suffix with each new file format, so that no release misreads the files. */
  private static final String SUFFIX = ".v1";

  private static final String OLD = ".old";

  private final Path folder;

  private record Line(long millis, long place, String xml) {}

  public JournalFiles(Path state) {
    this.folder = state.resolve(FOLDER);
  }

  /**
   * Reads the newest entries of a span of time, both ends included. Torn lines are skipped.
   *
   * @return {@code <journal>} with the oldest entry first; it has {@code more="true"} if older
   *     entries did not fit into {@code maxChars}
   */
  public Element read(Instant from, Instant to, long maxChars) throws IOException {
    Newest newest = new Newest(from.toEpochMilli(), to.toEpochMilli(), maxChars);
    for (Path file : files()) {
      try (BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          newest.offer(line);
        }
      } catch (NoSuchFileException rotated) {
        // The file was just renamed to .old. The next read finds its lines there.
      }
    }
    return newest.journal();
  }

  static String line(JournalEntry entry) {
    return entry.time().toEpochMilli() + " " + Xml.write(JournalCodec.write(entry)) + "\n";
  }

  /** Appends lines. They survive the end of the process, but a power loss may cut the last ones. */
  void append(String name, String lines) throws IOException {
    Path file = PrivateFiles.folder(folder).resolve(name + SUFFIX);
    if (Files.exists(file) && Files.size(file) >= MAX_FILE_BYTES) {
      Files.move(file, folder.resolve(name + SUFFIX + OLD), StandardCopyOption.ATOMIC_MOVE);
    }
    try (OutputStream out =
        PrivateFiles.stream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      out.write(lines.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** The journal's files, with each {@code .old} file before the current file of that name. */
  private List<Path> files() throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(folder, "*" + SUFFIX + "{," + OLD + "}")) {
      found.forEach(files::add);
    } catch (NoSuchFileException nothingRecorded) {
      return List.of();
    }
    files.sort(Comparator.reverseOrder());
    return List.copyOf(files);
  }

  /** Collects the newest journal lines up to {@code maxChars}, and parses only those. */
  private static final class Newest {

    private final long from;
    private final long to;
    private final long maxChars;
    private final PriorityQueue<Line> kept =
        new PriorityQueue<>(Comparator.comparingLong(Line::millis).thenComparingLong(Line::place));
    private long chars;
    private long count;
    private long droppedUntil = Long.MIN_VALUE;

    Newest(long from, long to, long maxChars) {
      this.from = from;
      this.to = to;
      this.maxChars = maxChars;
    }

    void offer(String text) {
      int space = text.indexOf(' ');
      Long millis = Longs.tryParse(text.substring(0, Math.max(0, space)));
      if (millis == null || millis < from || millis > to || millis < droppedUntil) {
        return;
      }
      Line line = new Line(millis, count++, text.substring(space + 1));
      kept.add(line);
      chars += line.xml().length();
      while (chars > maxChars && kept.size() > 1) {
        Line oldest = kept.remove();
        chars -= oldest.xml().length();
        droppedUntil = oldest.millis();
      }
    }

    Element journal() {
      Element.Builder journal =
          Element.builder("journal")
              .attribute("more", Boolean.toString(droppedUntil != Long.MIN_VALUE));
      while (!kept.isEmpty()) {
        parsed(kept.remove().xml()).ifPresent(journal::child);
      }
      return journal.build();
    }

    private static Optional<Element> parsed(String xml) {
      try {
        return Optional.of(Xml.parse(xml));
      } catch (XmlException torn) {
        return Optional.empty();
      }
    }
  }
}
