package io.systole.daemons.cib;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.PatchCodec;
import io.systole.cib.Patchset;
import io.systole.cib.store.FileLayer;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.disk.Disk;
import io.systole.node.journal.EventJournal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The last configurations that this node has had, with who changed what and when. Nothing depends
 * on it, so an entry that cannot be stored or read is only logged. For the loop alone, but for the
 * writing.
 *
 * <p>Entries are in files. They are in memory too as long as there is enough of it: fifty great
 * configurations that have little in common would fill the heap.
 */
final class CibHistory implements AutoCloseable {

  /** How many are kept. */
  static final int MAX_COUNT = 50;

  private static final String SUFFIX = ".xml.gz";
  private static final int LONGEST_LINE = 1 << 14;

  private final RoleContext context;
  private final Path folder;
  private final Platform.Worker thread;
  private final Disk disk;
  private final EventJournal journal;
  private final Deque<Kept> entries = new ArrayDeque<>();
  private long last;

  /**
   * A configuration, and how it came to be.
   *
   * @param number counts this node's entries, from 1
   * @param who asked for it, and on which node
   * @param diff the patchset that made it of the one before
   */
  private record Entry(
      long number, String who, String node, Instant time, Supplier<Element> diff, Cib cib) {

    /** Without what it was and is, for a list. */
    Element line() {
      return Element.builder("entry")
          .attribute("number", number)
          .attribute("version", cib.version().toString())
          .attribute("user", who)
          .attribute("node", node)
          .attribute("time", time.toString())
          .attribute("changes", diff.get().children("change").size())
          .build();
    }

    Element whole() {
      return line().plus(diff.get()).plus(cib.root());
    }

    static Entry read(InputStream file) throws IOException, XmlException, CibException {
      Element entry = Xml.parse(file, XmlLimits.FILE);
      Element diff = only(entry, PatchCodec.DIFF);
      return new Entry(
          Long.parseLong(entry.attribute("number", "")),
          entry.attribute("user", ""),
          entry.attribute("node", ""),
          Instant.parse(entry.attribute("time", "")),
          () -> diff,
          Cib.of(only(entry, "cib")));
    }

    private static Element only(Element entry, String name) throws CibException {
      return entry
          .child(name)
          .orElseThrow(() -> new CibException(entry.line(), "an entry has <" + name + ">"));
    }
  }

  /** An entry that is in a file, or will soon be. */
  private final class Kept {

    final long number;
    private volatile Optional<Entry> unwritten = Optional.empty();
    private volatile Optional<Element> line = Optional.empty();
    private volatile SoftReference<Entry> remembered = new SoftReference<>(null);

    /** One that an earlier process has written. It is read when somebody asks. */
    Kept(long number) {
      this.number = number;
    }

    Kept(Entry entry) {
      this.number = entry.number();
      this.unwritten = Optional.of(entry);
      this.remembered = new SoftReference<>(entry);
    }

    /** From now on the memory may be had for something else. */
    void written(Entry entry) {
      line = Optional.of(entry.line());
      unwritten = Optional.empty();
    }

    /** For a list. */
    Optional<Element> line() {
      Optional<Element> known = unwritten.map(Entry::line).or(() -> line);
      if (known.isPresent()) {
        return known;
      }
      line = read(file(number), CibHistory::startTag);
      return line;
    }

    Optional<Element> whole() {
      Optional<Entry> known = unwritten.or(() -> Optional.ofNullable(remembered.get()));
      if (known.isEmpty()) {
        known = read(file(number), Entry::read);
        known.ifPresent(entry -> remembered = new SoftReference<>(entry));
      }
      return known.map(Entry::whole);
    }
  }

  private CibHistory(RoleContext context, Path folder) {
    this.context = context;
    this.folder = folder;
    this.thread = context.platform().worker("cib-history");
    this.disk = context.platform().disk();
    this.journal = context.platform().journal(CibRole.NAME);
  }

  /** The history that lies in {@code folder}. */
  static CibHistory open(RoleContext context, Path folder) {
    CibHistory history = new CibHistory(context, folder);
    history.load();
    return history;
  }

  /** Keeps a configuration that has just come to be. */
  void add(String who, String node, Cib before, Cib after) {
    Cib made = after.withoutStatus();
    journal.recordAll(() -> List.of(ChangeEvents.of(who, node, before, made)));
    // A great difference takes its time, which the loop has not got.
    Supplier<Element> diff =
        Suppliers.memoize(() -> PatchCodec.write(Patchset.between(before.withoutStatus(), made)));
    Entry entry =
        new Entry(
            ++last, who, node, Instant.ofEpochMilli(context.platform().nowMillis()), diff, made);
    Kept kept = new Kept(entry);
    entries.addLast(kept);
    long tooOld = last - MAX_COUNT;
    if (entries.size() > MAX_COUNT) {
      entries.removeFirst();
    }
    try {
      thread.execute(() -> {
        write(entry, tooOld);
        kept.written(entry);
      });
    } catch (RejectedExecutionException e) {
      context.log().log(Level.WARNING, "the history of the CIB is closing already", e);
    }
  }

  /** All entries in short, the newest first. */
  Element list() {
    return Element.of("cib-history")
        .withChildren(entries.reversed().stream().flatMap(kept -> kept.line().stream()).toList());
  }

  /** An entry whole: what changed, and what it then was. */
  Optional<Element> entry(long number) {
    return entries.stream().filter(kept -> kept.number == number).findFirst().flatMap(Kept::whole);
  }

  /** The newest configuration that can be read. */
  Optional<Cib> newest() {
    return entries.reversed().stream()
        .flatMap(kept -> read(file(kept.number), Entry::read).stream())
        .map(Entry::cib)
        .findFirst();
  }

  /** Which entries there are, for people. */
  String kept() {
    return entries.isEmpty()
        ? "keeps none yet"
        : "keeps those from " + entries.getFirst().number + " to " + last;
  }

  /** Lets what is being written end. */
  @Override
  public void close() {
    thread.close();
    journal.close();
  }

  private void load() {
    if (!disk.exists(folder)) {
      return;
    }
    try {
      List<Long> numbers =
          disk.folder(folder).list().stream()
              .filter(name -> name.endsWith(SUFFIX))
              .map(name -> Longs.tryParse(name.substring(0, name.length() - SUFFIX.length())))
              .filter(Objects::nonNull)
              .sorted()
              .toList();
      for (long number : numbers.subList(Math.max(0, numbers.size() - MAX_COUNT), numbers.size())) {
        entries.add(new Kept(number));
        last = number;
      }
    } catch (IOException e) {
      context.log().log(Level.WARNING, "the history of the CIB can't be read from " + folder, e);
    }
  }

  /** The line of an entry is its start tag. No value in that has a bare {@code >}. */
  private static Element startTag(InputStream file) throws IOException, XmlException {
    String head = new String(file.readNBytes(LONGEST_LINE), StandardCharsets.UTF_8);
    return Xml.parse(head.substring(0, head.indexOf('>') + 1) + "</entry>");
  }

  @FunctionalInterface
  private interface Reader<T> {
    T read(InputStream file) throws IOException, XmlException, CibException;
  }

  private <T> Optional<T> read(String file, Reader<T> reader) {
    try (InputStream in =
        new GZIPInputStream(new ByteArrayInputStream(disk.folder(folder).read(file)))) {
      return Optional.of(reader.read(in));
    } catch (IOException | XmlException | CibException | RuntimeException e) {
      // Numbers and times are read as they are: a file that nobody has written is passed over.
      context.log().log(
          Level.WARNING,
          "an entry of the CIB's history is passed over: " + folder.resolve(file),
          e);
      return Optional.empty();
    }
  }

  private void write(Entry entry, long tooOld) {
    try {
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(packed)) {
        out.write(Xml.write(entry.whole()).getBytes(StandardCharsets.UTF_8));
      }
      FileLayer files = disk.folder(folder);
      String file = file(entry.number());
      files.write(file + ".new", packed.toByteArray());
      files.rename(file + ".new", file);
      files.delete(file(tooOld));
    } catch (IOException e) {
      context.log().log(Level.WARNING, "an entry of the CIB's history can't be stored: " + e, e);
    }
  }

  private static String file(long number) {
    return number + SUFFIX;
  }
}
