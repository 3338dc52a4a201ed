package io.systole.coordination;

import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.posix.PrivateFiles;
import io.systole.posix.Threads;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.logging.Logger;

/**
 * A replica's copy on the disk: a store image, and the records written since. When the file has
 * grown much larger than the store, a background thread compacts it. This class is not thread-safe.
 */
public final class StoreJournal implements AutoCloseable {
  /** The journal is compacted when it grows beyond (2 * the store's size + this many bytes). */
  private static final long GROWTH_BYTES = 8 << 20;

  /** Replaying one command at startup takes as long as reading this many bytes of an image. */
  private static final long COMMAND_BYTES = 512;

  private final Path file;
  private final Executor aside;
  private JournalFile open;
  private long commands;
  private Optional<JournalRewrite> rewriting = Optional.empty();

  /** A journal that is open for appending, and the copy that was read from it. */
  public record Opened(StoreJournal journal, StoreCopy copy) {}

  /** A journal has lost records that were on the disk, and that may have been acknowledged. */
  public static final class Damaged extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Optional<StoreCopy> readable;

    Damaged(Path file, long wholeBytes, Optional<StoreCopy> readable) {
      super(file + " is damaged after byte " + wholeBytes);
      this.readable = readable;
    }

    /** The store up to the last intact record; empty if the initial store image is damaged. */
    public Optional<StoreCopy> readable() {
      return readable;
    }
  }

  /** Creates a journal that contains {@code copy}, replacing any existing file. */
  public StoreJournal(Path file, StoreCopy copy) throws IOException {
    this(file, copy, StoreJournal::inNewThread);
  }

  /** Creates a journal that contains {@code copy}. Slow file work runs on {@code aside}. */
  StoreJournal(Path file, StoreCopy copy, Executor aside) throws IOException {
    this(file, write(file, copy), aside);
  }

  private StoreJournal(Path file, JournalFile open, Executor aside) {
    this.file = file;
    this.open = open;
    this.aside = aside;
  }

  /**
   * Reads a journal and opens it for appending. It creates a missing journal, migrates an older
   * format, and removes a torn write at the end.
   *
   * @throws Damaged if records are lost; the file is left unchanged
   */
  public static Opened open(Path file) throws IOException {
    if (Files.notExists(file)) {
      return new Opened(new StoreJournal(file, StoreCopy.EMPTY), StoreCopy.EMPTY);
    }
    JournalReader.Contents found = JournalReader.read(file);
    if (!found.current()) {
      return new Opened(new StoreJournal(file, found.copy()), found.copy());
    }
    Files.deleteIfExists(unfinished(file));
    StoreJournal journal =
        new StoreJournal(file, JournalFile.resume(file, found.length()), StoreJournal::inNewThread);
    journal.commands = found.commands();
    return new Opened(journal, found.copy());
  }

  /**
   * Reads the state from a file. A missing file gives the empty state.
   *
   * @throws Damaged if records are lost
   */
  public static StoreCopy read(Path file) throws IOException {
    return Files.notExists(file) ? StoreCopy.EMPTY : JournalReader.read(file).copy();
  }

  /** Appends the records that change the store, and returns when they are on the disk. */
  public void append(List<StoreEffect.Save> saves) throws IOException {
    List<JournalRecord> records =
        saves.stream().map(StoreEffect.Save::record).filter(StoreJournal::changes).toList();
    if (!records.isEmpty()) {
      append(records, saves.getLast().copy());
    }
  }

  /**
   * Appends records, and returns when they are on the disk.
   *
   * @param copy the state after these records
   */
  public void append(List<JournalRecord> records, StoreCopy copy) throws IOException {
    if (rewriting.filter(JournalRewrite::isReady).isPresent()) {
      finishRewriting(rewriting.get());
    }
    open.append(records);
    commands += records.stream().mapToLong(one -> one.getEntry().getCommandsCount()).sum();
    long needed = copy.store().bytes() + copy.store().history().bytes();
    if (rewriting.isEmpty() && open.size() + commands * COMMAND_BYTES > 2 * needed + GROWTH_BYTES) {
      rewriting = Optional.of(new JournalRewrite(open, unfinished(file), copy, aside));
      commands = 0;
    }
  }

  /** Replaces the whole journal by {@code copy}. The call blocks until all is on the disk. */
  public void replace(StoreCopy copy) throws IOException {
    abandonRewriting();
    use(write(file, copy));
    commands = 0;
  }

  public long bytes() {
    return open.size();
  }

  @Override
  public void close() throws IOException {
    abandonRewriting();
    open.close();
  }

  /** Whether a record changes the state, and so has to be written to the disk. */
  public static boolean changes(JournalRecord record) {
    return !record.hasEntry()
        || record.getEntry().getCommandsList().stream()
            .anyMatch(command -> command.getKindCase() != StoreCommand.KindCase.KIND_NOT_SET);
  }

  private void finishRewriting(JournalRewrite done) throws IOException {
    JournalFile next = done.finish();
    rename(done.path(), file);
    rewriting = Optional.empty();
    use(next);
  }

  private void abandonRewriting() throws IOException {
    Optional<JournalRewrite> begun = rewriting;
    rewriting = Optional.empty();
    if (begun.isPresent()) {
      begun.get().abandon();
    }
  }

  /** Switches to the file {@code next}. Closing the old file is slow, so another thread does it. */
  private void use(JournalFile next) {
    JournalFile old = open;
    open = next;
    aside.execute(() -> {
      try {
        old.close();
      } catch (IOException e) {
        Logger.getLogger(StoreJournal.class.getName())
            .warning("the replaced journal can't be closed: " + e);
      }
    });
  }

  private static JournalFile write(Path file, StoreCopy copy) throws IOException {
    Path _ = PrivateFiles.folder(Objects.requireNonNull(file.getParent()));
    JournalFile fresh = JournalFile.create(unfinished(file));
    try {
      fresh.begin(copy);
      rename(unfinished(file), file);
      return fresh;
    } catch (IOException e) {
      fresh.close();
      Files.deleteIfExists(unfinished(file));
      throw e;
    }
  }

  private static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel names = FileChannel.open(Objects.requireNonNull(to.getParent()))) {
      names.force(true);
    }
  }

  private static Path unfinished(Path file) {
    return file.resolveSibling(file.getFileName() + ".new");
  }

  /** Runs the work in a new thread. If none can be started, the caller runs it and is delayed. */
  private static void inNewThread(Runnable work) {
    try {
      Threads.start("store-rewrite", work);
    } catch (Threads.NoThreadException e) {
      work.run();
    }
  }
}
