package io.systole.coordination;

import io.systole.coordination.replica.Copy;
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
 * A replica's copy on the disk: an image, and the records since. When the records outweigh the
 * store, another thread writes a new file while this one takes further records. For one thread.
 */
public final class StoreJournal implements AutoCloseable {
  /** A journal is written anew when it has this more than twice the size of its store. */
  private static final long GROWTH_BYTES = 8 << 20;

  /** At a start, a command takes about as long as this many bytes of an image. */
  private static final long COMMAND_BYTES = 512;

  private final Path file;
  private final Executor aside;
  private JournalFile open;
  private long commands;
  private Optional<JournalRewrite> rewriting = Optional.empty();

  /** A journal that can take records, and the copy that it had. */
  public record Opened(StoreJournal journal, Copy copy) {}

  /** A journal that has lost records which were on the disk. They may have been acknowledged. */
  public static final class Damaged extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Optional<Copy> readable;

    Damaged(Path file, long wholeBytes, Optional<Copy> readable) {
      super(file + " is damaged after byte " + wholeBytes);
      this.readable = readable;
    }

    /** The copy before the damage, which may be old. Empty if the image is damaged. */
    public Optional<Copy> readable() {
      return readable;
    }
  }

  /** Replaces the file by one with {@code copy}. */
  public StoreJournal(Path file, Copy copy) throws IOException {
    this(file, copy, StoreJournal::inNewThread);
  }

  /** As above. The executor writes new files, and closes old ones. */
  StoreJournal(Path file, Copy copy, Executor aside) throws IOException {
    this(file, write(file, copy), aside);
  }

  private StoreJournal(Path file, JournalFile open, Executor aside) {
    this.file = file;
    this.open = open;
    this.aside = aside;
  }

  /**
   * Reads a journal and continues it. It makes a missing one, migrates an older format, and removes
   * a torn end.
   *
   * @throws Damaged and leaves the file as it is
   */
  public static Opened open(Path file) throws IOException {
    if (Files.notExists(file)) {
      return new Opened(new StoreJournal(file, Copy.EMPTY), Copy.EMPTY);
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
  public static Copy read(Path file) throws IOException {
    return Files.notExists(file) ? Copy.EMPTY : JournalReader.read(file).copy();
  }

  /** Returns when all is on the disk. Entries that only read need not be. */
  public void append(List<StoreEffect.Save> saves) throws IOException {
    List<JournalRecord> records =
        saves.stream().map(StoreEffect.Save::record).filter(StoreJournal::changes).toList();
    if (!records.isEmpty()) {
      append(records, saves.getLast().copy());
    }
  }

  /**
   * Returns when the records are on the disk.
   *
   * @param copy the state that the journal amounts to with them
   */
  public void append(List<JournalRecord> records, Copy copy) throws IOException {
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

  /** Returns when the journal holds this copy and nothing else. The time grows with its size. */
  public void replace(Copy copy) throws IOException {
    abandonRewriting();
    use(write(file, copy));
    commands = 0;
  }

  /** The size of the file. */
  public long bytes() {
    return open.size();
  }

  @Override
  public void close() throws IOException {
    abandonRewriting();
    open.close();
  }

  /** Whether a record has to outlive the process. */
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

  /** Closing the old file frees its blocks, which can take long. */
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

  private static JournalFile write(Path file, Copy copy) throws IOException {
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

  /** Without a further thread, the journal's own does the work and is late once. */
  private static void inNewThread(Runnable work) {
    try {
      Threads.start("store-rewrite", work);
    } catch (Threads.NoThreadException e) {
      work.run();
    }
  }
}
