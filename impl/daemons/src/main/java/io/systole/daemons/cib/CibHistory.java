package io.systole.daemons.cib;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Longs;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.cib.store.FolderOperations;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.disk.Disk;
import io.systole.node.journal.EventJournal;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibMessage;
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
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The last configurations of this node, each with its author, its time and its difference from the
 * one before. Nothing depends on this history, so a failure to store or read an entry is only
 * logged. Only the loop may use this; a worker writes the files.
 *
 * <p>Entries are in files, and are cached only while memory suffices: fifty large configurations
 * that have little in common would fill the heap.
 */
final class CibHistory implements AutoCloseable {

  /** The most entries kept. Administrators' changes and automatic ones are counted separately. */
  static final int MAX_COUNT = 50;

  private static final String SUFFIX = ".xml.gz";

  /** Marks the file of a change that no administrator has made, as in "7.automatic.xml.gz". */
  private static final String AUTOMATIC = ".automatic";

  private static final int LONGEST_LINE = 1 << 14;

  private final RoleContext context;
  private final Path folder;
  private final Platform.Worker thread;
  private final Disk disk;
  private final EventJournal journal;
  private final Deque<Kept> entries = new ArrayDeque<>();
  private long last;

  /**
   * The origin of a change.
   *
   * @param node where the change was made; empty if this node only copied a peer's whole CIB
   */
  record Source(String user, String node, Optional<Author> author) {

    boolean isAutomatic() {
      return author.filter(one -> !one.isAdministrator()).isPresent();
    }
  }

  private record Difference(Element patchset, Optional<String> summary) {}

  /** A configuration and the change that produced it. Each node numbers its entries from 1. */
  private record Entry(
      long number, Source source, Instant time, Supplier<Difference> difference, Cib cib) {

    Element line() {
      return Element.builder("entry")
          .attribute("number", number)
          .attribute("version", cib.version().toString())
          .attribute("user", source.user())
          .attribute("node", source.node())
          .attribute("time", time.toString())
          .attribute("changes", difference.get().patchset().children("change").size())
          .attribute("author", source.author().map(Author::text))
          .attribute("summary", difference.get().summary())
          .build();
    }

    Element whole() {
      return line().plus(difference.get().patchset()).plus(cib.root());
    }

    static Entry read(InputStream file) throws IOException, XmlException, CibException {
      Element entry = Xml.parse(file, XmlLimits.FILE);
      Difference difference =
          new Difference(only(entry, PatchCodec.DIFF), entry.attribute("summary"));
      return new Entry(
          Long.parseLong(entry.attribute("number", "")),
          new Source(
              entry.attribute("user", ""),
              entry.attribute("node", ""),
              entry.attribute("author").flatMap(Author::parse)),
          Instant.parse(entry.attribute("time", "")),
          () -> difference,
          Cib.of(only(entry, "cib")));
    }

    private static Element only(Element entry, String name) throws CibException {
      return entry
          .child(name)
          .orElseThrow(() -> new CibException(entry.line(), "an entry has <" + name + ">"));
    }
  }

  private final class Kept {

    final long number;
    final boolean automatic;
    private volatile Optional<Entry> unwritten = Optional.empty();
    private volatile Optional<Element> line = Optional.empty();
    private volatile SoftReference<Entry> remembered = new SoftReference<>(null);

    /** An entry that an earlier process has written. Its file is read on demand. */
    Kept(long number, boolean automatic) {
      this.number = number;
      this.automatic = automatic;
    }

    Kept(Entry entry) {
      this(entry.number(), entry.source().isAutomatic());
      this.unwritten = Optional.of(entry);
      this.remembered = new SoftReference<>(entry);
    }

    String file() {
      return number + (automatic ? AUTOMATIC : "") + SUFFIX;
    }

    /** Once the entry is on disk, keeps only its summary, so that its CIB can leave memory. */
    void written(Entry entry) {
      line = Optional.of(entry.line());
      unwritten = Optional.empty();
    }

    Optional<Element> line() {
      Optional<Element> known = unwritten.map(Entry::line).or(() -> line);
      if (known.isPresent()) {
        return known;
      }
      line = read(file(), CibHistory::startTag);
      return line;
    }

    Optional<Element> whole() {
      Optional<Entry> known = unwritten.or(() -> Optional.ofNullable(remembered.get()));
      if (known.isEmpty()) {
        known = read(file(), Entry::read);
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

  static CibHistory open(RoleContext context, Path folder) {
    CibHistory history = new CibHistory(context, folder);
    history.load();
    return history;
  }

  void follow(Cib old, Cib cib, CibEvent event) {
    if (old.version().ofConfiguration().equals(cib.version().ofConfiguration())) {
      return;
    }
    if (event instanceof CibEvent.Delivered delivered
        && delivered.message() instanceof CibMessage.Propose propose) {
      CibChange change = propose.change();
      // A change with an epoch comes from the DC, so its default author is the cluster.
      Optional<Author> author =
          change.author().or(() -> change.epoch().map(_ -> Author.Simple.CLUSTER));
      String user = change.userName().orElse("hacluster");
      add(new Source(user, delivered.sender().value(), author), old, cib);
    } else {
      // This configuration was copied from another replica, so its author is unknown here.
      add(new Source("hacluster", "", Optional.empty()), old, cib);
    }
  }

  void add(Source source, Cib before, Cib after) {
    Cib made = after.withoutStatus();
    // A large difference is slow to compute, so it is computed outside the loop.
    Supplier<ConfigurationDiff> forPeople =
        Suppliers.memoize(() -> ConfigurationDiff.between(before.root(), made.root()));
    journal.recordAll(() -> List.of(ChangeEventBuilder.of(source, before, made, forPeople.get())));
    Supplier<Difference> difference =
        Suppliers.memoize(() ->
            new Difference(
                PatchCodec.write(Patchset.between(before.withoutStatus(), made)),
                Optional.of(forPeople.get().summary())));
    Entry entry =
        new Entry(
            ++last, source, Instant.ofEpochMilli(context.platform().nowMillis()), difference, made);
    Kept kept = new Kept(entry);
    entries.addLast(kept);
    List<String> tooOld = dropOldest();
    try {
      thread.execute(() -> {
        write(entry, kept.file(), tooOld);
        kept.written(entry);
      });
    } catch (RejectedExecutionException e) {
      context.log().log(Level.WARNING, "the history of the CIB is closing already", e);
    }
  }

  /**
   * Drops the oldest entries beyond {@code MAX_COUNT}, and returns their file names. A gap in the
   * history must never hide an administrator's change. So dropping an administrator's entry also
   * drops all older entries.
   */
  private List<String> dropOldest() {
    List<String> dropped = new ArrayList<>();
    int automatic = 0;
    int manual = 0;
    for (Iterator<Kept> older = entries.descendingIterator(); older.hasNext(); ) {
      Kept kept = older.next();
      automatic += kept.automatic ? 1 : 0;
      manual += kept.automatic ? 0 : 1;
      if (manual > MAX_COUNT || (kept.automatic && automatic > MAX_COUNT)) {
        dropped.add(kept.file());
        older.remove();
      }
    }
    return dropped;
  }

  Element list() {
    return Element.of("cib-history")
        .withChildren(entries.reversed().stream().flatMap(kept -> kept.line().stream()).toList());
  }

  Optional<Element> entry(long number) {
    return entries.stream().filter(kept -> kept.number == number).findFirst().flatMap(Kept::whole);
  }

  Optional<Cib> newest() {
    return entries.reversed().stream()
        .flatMap(kept -> read(kept.file(), Entry::read).stream())
        .map(Entry::cib)
        .findFirst();
  }

  String kept() {
    return entries.isEmpty()
        ? "keeps none yet"
        : "keeps those from "
            + entries.getFirst().number
            + " to "
            + last
            + (entries.size() > last - entries.getFirst().number
                ? ""
                : ", without older automatic changes");
  }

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
      SortedMap<Long, Kept> found = new TreeMap<>();
      for (String name : disk.folder(folder).list()) {
        boolean automatic = name.endsWith(AUTOMATIC + SUFFIX);
        Optional.ofNullable(Longs.tryParse(name.substring(0, Math.max(0, name.indexOf('.')))))
            .map(number -> new Kept(number, automatic))
            .filter(kept -> kept.file().equals(name))
            .ifPresent(kept -> found.put(kept.number, kept));
      }
      entries.addAll(found.values());
      last = found.isEmpty() ? 0 : found.lastKey();
    } catch (IOException e) {
      context.log().log(Level.WARNING, "the history of the CIB can't be read from " + folder, e);
    }
  }

  /** Reads only an entry's start tag. It ends at the first {@code >}, as values escape that. */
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
      // Skip a damaged file. A bad number or time in it throws an unchecked exception.
      context.log().log(
          Level.WARNING,
          "an entry of the CIB's history is passed over: " + folder.resolve(file),
          e);
      return Optional.empty();
    }
  }

  private void write(Entry entry, String file, List<String> tooOld) {
    try {
      ByteArrayOutputStream packed = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(packed)) {
        out.write(Xml.write(entry.whole()).getBytes(StandardCharsets.UTF_8));
      }
      FolderOperations files = disk.folder(folder);
      files.write(file + ".new", packed.toByteArray());
      files.rename(file + ".new", file);
      for (String old : tooOld) {
        files.delete(old);
      }
    } catch (IOException e) {
      context.log().log(Level.WARNING, "an entry of the CIB's history can't be stored: " + e, e);
    }
  }
}
