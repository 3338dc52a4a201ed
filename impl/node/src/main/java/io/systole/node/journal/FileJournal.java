package io.systole.node.journal;

import io.systole.posix.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Appends events to a node's journal files.
 *
 * <p>An event that waits to be converted to text can keep a whole CIB in memory. So one thread
 * converts the events, and a second thread writes the text. If the disk hangs, only text piles up,
 * and only to a limit. Further events are dropped, and the journal later records how many.
 */
public final class FileJournal implements EventJournal {

  private static final int MAX_WAITING = 10_000;

  static final int MAX_WAITING_CHARS = 2 << 20;

  /** How long {@link #close} waits for the last lines. */
  private static final Duration FLUSH = Duration.ofMillis(250);

  private final Appender disk;
  private final Optional<NodeRunningMarker> mark;
  private final JournalEntry.Recorder recorder;
  private final InstantSource clock;
  private final Logger log;
  private final AtomicLong dropped = new AtomicLong();
  private final AtomicLong sequence = new AtomicLong();
  private final ThreadPoolExecutor encoder = thread("journal");
  private final ThreadPoolExecutor writer = thread("journal-disk");

  /** The lines that are not yet written to the disk. Synchronize on this builder to use it. */
  private final StringBuilder waiting = new StringBuilder();

  private volatile boolean closed;

  // Only the thread that writes to the disk uses these two fields.
  private boolean mayBeTorn = true;
  private boolean failing;

  @FunctionalInterface
  interface Appender {
    void append(String lines) throws IOException;
  }

  FileJournal(Appender disk, JournalEntry.Recorder recorder, InstantSource clock, Logger log) {
    this(disk, Optional.empty(), recorder, clock, log);
  }

  private FileJournal(
      Appender disk,
      Optional<Path> folder,
      JournalEntry.Recorder recorder,
      InstantSource clock,
      Logger log) {
    this.disk = disk;
    this.mark = folder.map(path -> new RunningMarkerFile(path, writer, clock, log));
    this.recorder = recorder;
    this.clock = clock;
    this.log = log;
  }

  /** Opens a journal. No file is touched before the first event. */
  public static EventJournal open(Path state, JournalEntry.Recorder recorder, Logger log) {
    JournalFiles files = new JournalFiles(state);
    return new FileJournal(
        lines -> files.append(recorder.name(), lines),
        Optional.of(state.resolve(JournalFiles.FOLDER)),
        recorder,
        InstantSource.system(),
        log);
  }

  @Override
  public void recordAll(Supplier<List<? extends ClusterEvent>> events) {
    Instant time = Instant.ofEpochMilli(clock.millis());
    encoder.execute(() -> encode(time, events));
  }

  @Override
  public Optional<NodeRunningMarker> mark() {
    return mark;
  }

  @Override
  public void close() {
    CountDownLatch written = new CountDownLatch(1);
    try {
      if (encoder.getTaskCount() > 0) {
        encoder.execute(() -> writer.execute(written::countDown));
        boolean _ = written.await(FLUSH.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    closed = true;
    encoder.shutdown();
    writer.shutdown();
  }

  private void encode(Instant time, Supplier<List<? extends ClusterEvent>> events) {
    try {
      if (!closed) {
        events.get().forEach(event -> enqueue(line(time, event)));
      }
    } catch (RuntimeException | StackOverflowError e) {
      // Do not log a warning, because the journal records each warning as another event.
      log.log(Level.INFO, "an event is missing in the journal: " + e, e);
      dropped.incrementAndGet();
    }
  }

  private String line(Instant time, ClusterEvent event) {
    return JournalFiles.line(JournalEntry.of(time, recorder, sequence.incrementAndGet(), event));
  }

  private void enqueue(String line) {
    synchronized (waiting) {
      if (waiting.length() + line.length() > MAX_WAITING_CHARS) {
        dropped.incrementAndGet();
        return;
      }
      if (waiting.isEmpty()) {
        writer.execute(this::write);
      }
      waiting.append(line);
    }
  }

  private void write() {
    String lines;
    synchronized (waiting) {
      lines = waiting.toString();
      waiting.setLength(0);
      waiting.trimToSize();
    }
    if (closed) {
      return;
    }
    long missing = dropped.getAndSet(0);
    String gap = missing == 0 ? "" : line(clock.instant(), new ClusterEvent.EventsDropped(missing));
    try {
      // Begin with a line break if a crash or a full disk may have left half a line.
      disk.append((mayBeTorn ? "\n" : "") + gap + lines);
      mayBeTorn = false;
      failing = false;
    } catch (IOException e) {
      dropped.addAndGet(missing + lines.lines().count());
      mayBeTorn = true;
      if (!failing) {
        failing = true;
        log.warning("the journal of events can't be written: " + e + "; check the disk");
      }
    }
  }

  private ThreadPoolExecutor thread(String name) {
    ThreadPoolExecutor thread = Threads.kept(name, MAX_WAITING);
    thread.setRejectedExecutionHandler((_, _) -> dropped.incrementAndGet());
    return thread;
  }
}
